package dev.kaptan.runtime.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Rotates containerd's log into one older file with the suffix {@code .1}. It copies and truncates,
 * because containerd cannot reopen its output. Not thread-safe.
 */
final class ContainerdLogRotator {

    private static final long DEFAULT_LIMIT = 10L << 20;

    private final Path file;
    private final long limit;
    private long rotatedAt;

    ContainerdLogRotator(Path file) {
        this(file, DEFAULT_LIMIT);
    }

    /**
     * Creates the rotator.
     *
     * @param limit the size in bytes at which the log is rotated
     */
    ContainerdLogRotator(Path file, long limit) {
        this.file = file;
        this.limit = limit;
    }

    void rotateIfFull() throws IOException {
        long size = file.toFile().length();
        if (size > limit && size > holeLength() + limit) {
            rotate();
        }
    }

    /**
     * Returns the length of the run of zero bytes at the start of a truncated log, or 0. The run
     * appears if containerd's log is not in append mode, as in earlier Kaptan versions.
     */
    private long holeLength() throws IOException {
        try (var log = FileChannel.open(file)) {
            var first = ByteBuffer.allocate(1);
            return log.read(first) == 1 && first.get(0) == 0 ? rotatedAt : 0;
        }
    }

    /**
     * Copies the log to its {@code .1} file and truncates it. Does nothing if the log is empty or
     * missing.
     */
    void rotate() throws IOException {
        if (file.toFile().length() == 0) {
            return;
        }
        try (var log = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            rotatedAt = log.size();
            try (var older =
                    Files.newOutputStream(file.resolveSibling(file.getFileName() + ".1"))) {
                Channels.newInputStream(log.position(Math.max(0, rotatedAt - limit)))
                        .transferTo(older);
            } finally {
                log.truncate(0); // truncates even if the copy fails on a full disk
            }
        }
    }
}
