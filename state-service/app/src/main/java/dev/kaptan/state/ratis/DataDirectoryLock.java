package dev.kaptan.state.ratis;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Prevents a second process, or a second member in this process, from using a data directory. */
public final class DataDirectoryLock implements AutoCloseable {

    private final FileChannel channel;

    /** Locks the directory, or throws {@link FileSystemException} if it is in use. */
    public DataDirectoryLock(Path directory) throws IOException {
        channel =
                FileChannel.open(
                        directory.resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        if (!tryLock()) {
            channel.close();
            throw new FileSystemException(directory.toString(), null, "is used by another process");
        }
    }

    /** Releases the lock. The OS also releases it when the process exits. */
    @Override
    public void close() throws IOException {
        channel.close();
    }

    private boolean tryLock() throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }
}
