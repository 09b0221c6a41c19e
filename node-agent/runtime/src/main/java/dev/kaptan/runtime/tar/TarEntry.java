package dev.kaptan.runtime.tar;

/**
 * The header of a file in a tar archive.
 *
 * @param name the raw name, which may start with {@code ./} or {@code /}, or contain {@code ..}
 * @param link the link target; "" for other entries
 * @param modified seconds since 1970
 */
public record TarEntry(
        String name, Kind kind, String link, long size, int mode, int uid, int gid, long modified) {

    public enum Kind {
        FILE,
        DIRECTORY,
        SYMBOLIC_LINK,

        /** Another name for an earlier file in the archive. */
        HARD_LINK,

        /** A device file or named pipe. */
        OTHER
    }
}
