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

/** Reads a container's log through its files, also while they are rotated. */
final class LogCursor implements AutoCloseable {

    /**
     * An open file.
     *
     * @param key names it also after it was renamed
     */
    private record OpenLogFile(InputStream in, LineReader lines, @Nullable Object key) {}

    private final Path log;
    private @Nullable OpenLogFile part;
    private boolean complete;

    LogCursor(Path log) {
        this.log = log;
    }

    /** Goes on with the first line of a file. */
    void moveTo(Path file) throws IOException {
        close();
        try {
            InputStream in = Files.newInputStream(file);
            part = new OpenLogFile(in, new LineReader(in), key(file));
            complete = false;
        } catch (NoSuchFileException e) {
            part = null; // renamed or dropped meanwhile: the next look finds its successor
        }
    }

    private static @Nullable Object key(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Null if there is no more for now; what is no log line is left out. */
    @Nullable LogLine next() throws IOException {
        while (true) {
            byte[] line = part == null ? null : part.lines().next();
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
     * The engine goes on writing to a renamed file until it has opened the new one: that there is
     * one means that this one is complete, and has to be read once more.
     */
    private boolean advance() throws IOException {
        Path successor = successor();
        if (successor == null) {
            return false;
        }
        if (part != null && !complete) {
            complete = true;
        } else {
            moveTo(successor);
        }
        return true;
    }

    private @Nullable Path successor() throws IOException {
        List<Path> parts = LogFiles.parts(log);
        if (part == null) {
            return parts.isEmpty() ? null : parts.getFirst();
        }
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (Objects.equals(key(parts.get(i)), part.key())) {
                return i + 1 < parts.size() ? parts.get(i + 1) : null;
            }
        }
        return parts.isEmpty() ? null : parts.getFirst();
    }

    @Override
    public void close() throws IOException {
        if (part != null) {
            part.in().close();
        }
    }
}
