package dev.kaptan.runtime.embedded;

import java.io.IOException;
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
        if (file.toFile().length() > limit) {
            rotate();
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

            try (var older =
                    Files.newOutputStream(file.resolveSibling(file.getFileName() + ".1"))) {
                Channels.newInputStream(log.position(Math.max(0, log.size() - limit)))
                        .transferTo(older);
            } finally {
                log.truncate(0); // truncates even if the copy fails on a full disk
            }
        }
    }
}
