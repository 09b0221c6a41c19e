package dev.kaptan.runtime.cri.log;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The position at which the last N lines of a log start, for {@code tailLines}.
 *
 * @param file the file that contains the position, or null if the log has no files
 * @param skipped the number of lines to skip at the start of that file
 */
record LogTail(@Nullable Path file, long skipped) {

    /** Finds where the last {@code lines} lines start, reading the newest files first. */
    static LogTail of(Path log, long lines) throws IOException {
        List<Path> parts = LogFiles.parts(log);
        long missing = lines;
        for (Path part : parts.reversed()) {
            long count = count(part);
            if (count >= missing) {
                return new LogTail(part, count - missing);
            }
            missing -= count;
        }
        return new LogTail(parts.isEmpty() ? null : parts.getFirst(), 0);
    }

    private static long count(Path part) throws IOException {
        long count = 0;
        try (InputStream in = Files.newInputStream(part)) {
            var lines = new LineReader(in);
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                LogLine parsed = LogLine.parse(line);
                count += parsed != null && parsed.complete() ? 1 : 0;
            }
        } catch (NoSuchFileException e) {
            return count; // the file was deleted in the meantime
        }
        return count;
    }
}
