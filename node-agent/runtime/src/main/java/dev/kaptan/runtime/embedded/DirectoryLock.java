package dev.kaptan.runtime.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** A file lock that keeps two processes from changing a directory at once. */
public record DirectoryLock(FileChannel channel) implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    /** Locks a directory, creating it if needed. Waits while another process holds the lock. */
    public static DirectoryLock acquire(Path directory) throws IOException, InterruptedException {
        var file = Files.createDirectories(directory).resolve("lock");
        var lock =
                new DirectoryLock(
                        FileChannel.open(
                                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        try {
            while (!lock.tryLock()) {
                Thread.sleep(POLL);
            }
            return lock;
        } catch (IOException | InterruptedException e) {
            lock.close();
            throw e;
        }
    }

    private boolean tryLock() throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
