package dev.kaptan.standalone.datadir;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A cluster's data directory, locked by at most one process at a time. */
public final class DataDirectory implements AutoCloseable {

    private final Path path;
    private final FileChannel channel;

    private DataDirectory(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /**
     * Opens and locks the directory.
     *
     * @throws StartupException if it is not writable or another process has locked it
     * @throws UserException if it is not a Kaptan data directory, see {@link
     *     DataDirectoryMarker#claim}
     */
    public static DataDirectory open(Path path) {
        try {
            DataDirectoryMarker.claim(path);
            var channel =
                    FileChannel.open(
                            new DataDirectoryLayout(path).lock(),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                channel.close();
                throw new StartupException(
                        "another kaptan process is using "
                                + path
                                + ": stop it first, or choose another"
                                + " --data-dir",
                        null);
            }
            return new DataDirectory(path, channel);
        } catch (IOException e) {
            throw new StartupException(DataDirectoryMarker.unwritableMessage(path, e), e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
