package dev.kaptan.runtime.tar;

/**
 * What a tar archive says of a file.
 *
 * @param name as it was written: maybe with {@code ./} or {@code /} in front, or {@code ..} in it
 * @param link where a link leads to; "" for others
 * @param modified seconds since 1970
 */
public record TarEntry(
        String name, Kind kind, String link, long size, int mode, int uid, int gid, long modified) {

    public enum Kind {
        FILE,
        DIRECTORY,
        SYMBOLIC_LINK,

        /** Another name of a file that came before it. */
        HARD_LINK,

        /** Devices and pipes. */
        OTHER
    }
}
