package dev.kaptan.linux;

import java.io.IOException;

/** The errors of file operations (errno(3)), which {@link CFunction#call} returns negated. */
final class Errno {
    static final int ENOENT = 2;
    static final int ENXIO = 6;
    static final int EMLINK = 31;
    static final int ERANGE = 34;
    static final int ENODATA = 61;
    static final int ENOTSUP = 95;

    private Errno() {}

    /**
     * Returns a result that is no error.
     *
     * @param action completes "SUBJECT cannot be"
     */
    static long check(long result, Object subject, String action) throws IOException {
        if (result < 0) {
            throw new IOException(subject + " cannot be " + action + ": " + text((int) -result));
        }
        return result;
    }

    private static String text(int errno) {
        return switch (errno) {
            case 1 -> "Operation not permitted";
            case ENOENT -> "No such file or directory";
            case 5 -> "Input/output error";
            case 13 -> "Permission denied";
            case 24 -> "Too many open files";
            case 28 -> "No space left on device";
            case 30 -> "Read-only file system";
            case 122 -> "Disk quota exceeded";
            default -> "error " + errno;
        };
    }
}
