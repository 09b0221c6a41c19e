package dev.kaptan.agent.tree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;

/**
 * The stat(2) data of a file.
 *
 * @param links the number of hard links
 * @param mode includes the file type bits
 * @param changed the time of the last change to the data or the metadata, which no user can set
 */
public record FileStat(
        InodeKey key,
        int links,
        int mode,
        int owner,
        int group,
        FileTime modified,
        long size,
        FileTime changed) {

    /** Identifies a file by device and inode, regardless of its names. */
    public record InodeKey(long device, long inode) {}

    /** The attributes to read. Omits user names, which would need a lookup for each file. */
    private static final String ATTRIBUTES =
            "unix:dev,ino,nlink,mode,uid,gid,lastModifiedTime,size,ctime";

    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR = 0100000;
    private static final int LINK = 0120000;

    /** Reads the attributes, following symlinks. */
    public static FileStat of(Path path) throws IOException {
        return of(Files.readAttributes(path, ATTRIBUTES));
    }

    /** Reads the attributes without following symlinks. */
    public static FileStat ofLink(Path path) throws IOException {
        return of(Files.readAttributes(path, ATTRIBUTES, LinkOption.NOFOLLOW_LINKS));
    }

    private static FileStat of(Map<String, Object> all) {
        return new FileStat(
                new InodeKey(number(all, "dev"), number(all, "ino")),
                (int) number(all, "nlink"),
                (int) number(all, "mode"),
                (int) number(all, "uid"),
                (int) number(all, "gid"),
                (FileTime) Objects.requireNonNull(all.get("lastModifiedTime")),
                number(all, "size"),
                (FileTime) Objects.requireNonNull(all.get("ctime")));
    }

    private static long number(Map<String, Object> all, String name) {
        return ((Number) Objects.requireNonNull(all.get(name))).longValue();
    }

    public boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    public boolean isRegular() {
        return (mode & TYPE) == REGULAR;
    }

    public boolean isLink() {
        return (mode & TYPE) == LINK;
    }

    /**
     * Applies this owner and group to another file. The kernel then clears that file's setuid and
     * setgid bits.
     *
     * @param other a file of this type, or the path of its descriptor, which is a link to follow
     */
    public void copyOwnerTo(Path other) throws IOException {
        var options = isLink() ? new LinkOption[] {LinkOption.NOFOLLOW_LINKS} : new LinkOption[0];
        Files.setAttribute(other, "unix:uid", owner, options);
        Files.setAttribute(other, "unix:gid", group, options);
    }
}
