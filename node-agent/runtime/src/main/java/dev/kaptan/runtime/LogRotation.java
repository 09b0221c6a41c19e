package dev.kaptan.runtime;

import dev.kaptan.helpers.UserException;

/**
 * The rotation settings for container logs.
 *
 * @param maxSize the maximum size of one file in the engine's notation, for example {@code 10m}
 * @param maxFiles the number of files to keep; the oldest is dropped
 */
public record LogRotation(String maxSize, int maxFiles) {

    /** The regular expression for a valid {@code maxSize}. */
    public static final String SIZE = "[1-9]\\d*[kmg]?";

    public LogRotation {
        if (!maxSize.matches(SIZE)) {
            throw new UserException("maxSize must be like 10m, is " + maxSize);
        }
        if (maxFiles < 1) {
            throw new UserException("maxFiles must be positive, is " + maxFiles);
        }
    }

    /** Returns the kubelet's defaults: containerLogMaxSize 10Mi, containerLogMaxFiles 5. */
    public static LogRotation kubeletDefaults() {
        return new LogRotation("10m", 5);
    }

    /** Returns {@link #maxSize()} in bytes. */
    public long maxBytes() {
        int last = maxSize.length() - 1;
        int shift = 10 * ("kmg".indexOf(maxSize.charAt(last)) + 1);
        return Long.parseLong(shift == 0 ? maxSize : maxSize.substring(0, last)) << shift;
    }
}
