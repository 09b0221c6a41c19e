package dev.kaptan.runtime.cri.log;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;

/** Reads a container's log across its files, even while they are rotated. */
final class LogCursor implements AutoCloseable {

    /**
     * An open log file.
     *
     * @param key identifies the file even after a rename
     */
    private record OpenLogFile(InputStream in, LineReader lines, @Nullable Object key) {}

    private final Path log;
    private @Nullable OpenLogFile logFile;
    private boolean complete;

    LogCursor(Path log) {
        this.log = log;
    }

    /** Moves the cursor to the first line of the given file. */
    void moveTo(Path file) throws IOException {
        close();
        try {
            InputStream in = Files.newInputStream(file);
            logFile = new OpenLogFile(in, new LineReader(in), key(file));
            complete = false;
        } catch (NoSuchFileException e) {
            logFile = null; // renamed or deleted in the meantime: the next read finds its successor
        }
    }

    private static @Nullable Object key(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Returns the next line, or null if none is available yet. Skips malformed lines. */
    @Nullable LogLine next() throws IOException {
        while (true) {
            byte[] line = logFile == null ? null : logFile.lines().next();
            if (line != null) {
                LogLine parsed = LogLine.parse(line);
                if (parsed != null) {
                    return parsed;
                }
            } else if (!advance()) {
                return null;
            }
        }
    }

    /**
     * Moves to the next log file; returns false if there is none. The current file is first read
     * once more, because the engine may have written to it just before rotation.
     */
    private boolean advance() throws IOException {
        Path successor = successor();
        if (successor == null) {
            return false;
        }
        if (logFile != null && !complete) {
            complete = true;
        } else {
            moveTo(successor);
        }
        return true;
    }

    private @Nullable Path successor() throws IOException {
        List<Path> parts = LogFiles.parts(log);
        if (logFile == null) {
            return parts.isEmpty() ? null : parts.getFirst();
        }
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (Objects.equals(key(parts.get(i)), logFile.key())) {
                return i + 1 < parts.size() ? parts.get(i + 1) : null;
            }
        }
        return parts.isEmpty() ? null : parts.getFirst();
    }

    @Override
    public void close() throws IOException {
        if (logFile != null) {
            logFile.in().close();
        }
    }
}
