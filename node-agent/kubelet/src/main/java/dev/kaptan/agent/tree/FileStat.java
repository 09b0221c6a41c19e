package dev.kaptan.agent.tree;

import dev.kaptan.linux.DirectoryEntry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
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

    /** Like {@link #ofLink}, at a fraction of its cost. Returns null if there is no such entry. */
    public static @Nullable FileStat of(DirectoryEntry entry) throws IOException {
        var statx = entry.status();
        return statx == null
                ? null
                : new FileStat(
                        new InodeKey(
                                device(statx.getInt(136), statx.getInt(140)), statx.getLong(32)),
                        statx.getInt(16),
                        statx.getChar(28),
                        statx.getInt(20),
                        statx.getInt(24),
                        time(statx, 112),
                        statx.getLong(40),
                        time(statx, 96));
    }

    /** As makedev(3). */
    private static long device(long major, long minor) {
        return (major & 0xfff) << 8
                | (major & ~0xfff) << 32
                | (minor & 0xff)
                | (minor & ~0xff) << 12;
    }

    private static FileTime time(ByteBuffer statx, int offset) {
        long seconds =
                Math.clamp(
                        statx.getLong(offset),
                        Instant.MIN.getEpochSecond(),
                        Instant.MAX.getEpochSecond());
        return FileTime.from(Instant.ofEpochSecond(seconds, statx.getInt(offset + Long.BYTES)));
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
}
