package dev.kaptan.state.ratis;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Verifies a member's log files before Ratis opens them. Ratis would ignore or delete a file that
 * is truncated, out of order or starts with zeros. This class instead fails with an error that
 * names the file, if acknowledged entries are missing.
 *
 * <p>It repairs one fault: an unacknowledged entry that was partially written when the host
 * stopped. Ratis truncates such an entry only at the end of a file, and preallocated files end in
 * zeros instead.
 */
final class LogSegmentVerifier {

    private static final Logger LOG = LoggerFactory.getLogger(LogSegmentVerifier.class);
    private static final Pattern CLOSED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})");

    private final Path directory;
    private final List<LogSegment> files;

    /**
     * A log segment file.
     *
     * @param last the last index according to the file name, or null for the open segment
     */
    private record LogSegment(Path path, long first, @Nullable Long last) {}

    /** Receives log entries in order. */
    interface EntryConsumer {
        /** Receives one entry as a serialized LogEntryProto. */
        void accept(byte[] entry) throws IOException;
    }

    private LogSegmentVerifier(Path directory, List<LogSegment> files) {
        this.directory = directory;
        this.files = files;
    }

    /** Creates a verifier for the log files in a directory, which need not exist yet. */
    static LogSegmentVerifier of(Path directory) throws IOException {
        var files = new ArrayList<LogSegment>();
        if (Files.isDirectory(directory)) {
            try (var paths = Files.newDirectoryStream(directory, "log_*")) {
                for (var path : paths) {
                    var file = parse(path);
                    if (file != null) {
                        files.add(file);
                    }
                }
            }
        }
        files.sort(Comparator.comparingLong(LogSegment::first));
        return new LogSegmentVerifier(directory, files);
    }

    /** Returns whether the log files start at or before {@code index}. */
    boolean coversFrom(long index) {
        return !files.isEmpty() && files.getFirst().first() <= index;
    }

    /**
     * Verifies every log file.
     *
     * @param covered the last index that the restored snapshot covers, or -1 if there is none
     * @param acknowledged an index that the log must contain because it was applied, or -1
     */
    void verify(long covered, long acknowledged) throws IOException {
        var needed = removePurgeLeftovers(covered);
        long last = covered;
        for (var file : needed) {
            if (file.first() > last + 1) {
                throw CorruptFileExceptions.of(
                        file.path(), "entry " + (last + 1) + " is missing before it");
            }
            if (file != needed.getFirst() && file.first() != last + 1) {
                throw CorruptFileExceptions.of(
                        file.path(), "it repeats entries of the file before it");
            }
            last = verify(file, acknowledged);
        }
        if (Math.max(last, covered) < acknowledged) {
            throw CorruptFileExceptions.of(
                    files.isEmpty() ? directory : files.getLast().path(),
                    "it ends with entry %d although entry %d was acknowledged"
                            .formatted(last, acknowledged));
        }
    }

    /**
     * Passes every entry after index {@code covered} to the consumer. Call {@link #verify} first.
     */
    void replay(long covered, EntryConsumer consumer) throws IOException {
        for (var file : files) {
            var content = LogSegmentReader.open(file.path());
            int position = LogSegmentReader.HEADER.length;
            for (var entry = content.entryAt(position);
                    entry != null;
                    entry = content.entryAt(entry.end())) {
                if (entry.index() > covered) {
                    consumer.accept(content.contentOf(entry));
                }
            }
        }
    }

    /**
     * Deletes the log files that an interrupted purge left behind, and returns the rest. Ratis
     * purges the newest obsolete file first, so the leftovers are followed by a gap.
     */
    private List<LogSegment> removePurgeLeftovers(long covered) throws IOException {
        int from = 0;
        for (int i = 0; i + 1 < files.size(); i++) {
            var last = files.get(i).last();
            if (last != null && last <= covered && files.get(i + 1).first() > last + 1) {
                from = i + 1;
            }
        }
        for (var left : files.subList(0, from)) {
            LOG.info("{}: removed, left over from an interrupted purge", left.path());
            Files.delete(left.path());
        }
        return files.subList(from, files.size());
    }

    /** Verifies a file and returns the index of its last entry. */
    private static long verify(LogSegment file, long acknowledged) throws IOException {
        var last = file.last();
        return last == null ? verifyOpen(file, acknowledged) : verifyClosed(file, last);
    }

    private static long verifyClosed(LogSegment file, long last) throws IOException {
        var content = LogSegmentReader.open(file.path());
        if (!content.hasHeader()) {
            throw CorruptFileExceptions.of(file.path(), "its header is broken");
        }
        int position = LogSegmentReader.HEADER.length;
        for (long index = file.first(); index <= last; index++) {
            var entry = content.entryAt(position);
            if (entry == null || entry.index() != index) {
                throw CorruptFileExceptions.of(
                        file.path(), "entry " + index + " at byte " + position + " is incomplete");
            }
            position = entry.end();
        }
        if (!content.isBlankFrom(position)) {
            throw CorruptFileExceptions.of(file.path(), "it has data after its last entry");
        }
        return last;
    }

    /**
     * Verifies the open segment and returns the index of its last complete entry. Truncates a
     * partially written entry at the end.
     */
    private static long verifyOpen(LogSegment file, long acknowledged) throws IOException {
        long last = file.first() - 1;
        int end = LogSegmentReader.HEADER.length;
        var content = LogSegmentReader.open(file.path());
        if (!content.hasHeader()) {
            if (content.isBlankFrom(0)) {
                return last;
            }
            throw CorruptFileExceptions.of(file.path(), "its header is broken");
        }
        for (var entry = content.entryAt(end); entry != null; entry = content.entryAt(end)) {
            if (entry.index() != last + 1) {
                throw CorruptFileExceptions.of(
                        file.path(), "entry " + (last + 1) + " is missing from it");
            }
            last = entry.index();
            end = entry.end();
        }
        if (content.isBlankFrom(end)) {
            return last;
        }
        if (last < acknowledged || content.hasCompleteEntryAfter(end)) {
            throw CorruptFileExceptions.of(
                    file.path(), "entry " + (last + 1) + " at byte " + end + " is incomplete");
        }
        LOG.warn("{}: truncated a partially written entry at byte {}", file.path(), end);
        truncate(file.path(), end);
        return last;
    }

    private static void truncate(Path file, long end) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(end);
            channel.force(true);
        }
    }

    private static @Nullable LogSegment parse(Path path) {
        var name = String.valueOf(path.getFileName());
        var closed = CLOSED.matcher(name);
        if (closed.matches()) {
            return new LogSegment(
                    path, Long.parseLong(closed.group(1)), Long.valueOf(closed.group(2)));
        }
        var open = OPEN.matcher(name);
        return open.matches() ? new LogSegment(path, Long.parseLong(open.group(1)), null) : null;
    }
}
