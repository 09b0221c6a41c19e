package dev.kaptan.agent.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;

/**
 * What the file system says of a file.
 *
 * @param links how many names it has
 * @param mode with the bits of its type
 */
record FileStat(InodeKey key, int links, int mode, int owner, int group, FileTime modified) {

    /** One file, whatever it is called. */
    record InodeKey(long device, long inode) {}

    /** No names of users, which would have to be looked up for each file. */
    private static final String WANTED = "unix:dev,ino,nlink,mode,uid,gid,lastModifiedTime";

    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR = 0100000;
    private static final int LINK = 0120000;

    /** Of what a path leads to. */
    static FileStat of(Path path) throws IOException {
        return of(Files.readAttributes(path, WANTED));
    }

    /** Of what lies there itself, be it a link. */
    static FileStat ofLink(Path path) throws IOException {
        return of(Files.readAttributes(path, WANTED, LinkOption.NOFOLLOW_LINKS));
    }

    private static FileStat of(Map<String, Object> all) {
        return new FileStat(
                new InodeKey(number(all, "dev"), number(all, "ino")),
                (int) number(all, "nlink"),
                (int) number(all, "mode"),
                (int) number(all, "uid"),
                (int) number(all, "gid"),
                (FileTime) Objects.requireNonNull(all.get("lastModifiedTime")));
    }

    private static long number(Map<String, Object> all, String name) {
        return ((Number) Objects.requireNonNull(all.get(name))).longValue();
    }

    boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    boolean isRegular() {
        return (mode & TYPE) == REGULAR;
    }

    boolean isLink() {
        return (mode & TYPE) == LINK;
    }

    /** Gives another file to the same user and group, which takes rights from it. */
    void own(Path other) throws IOException {
        Files.setAttribute(other, "unix:uid", owner, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(other, "unix:gid", group, LinkOption.NOFOLLOW_LINKS);
    }
}
