package dev.kaptan.state.ratis;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Reads the entries of one log segment file, parsing only their indexes and checksums.
 *
 * <p>Format (Ratis' SegmentedRaftLogFormat): an eight-byte header; for each entry a varint length,
 * the bytes (LogEntryProto) and a CRC-32C of both; then zeros up to the preallocated size.
 */
final class LogSegmentReader {

    static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    private static final int CHECKSUM_BYTES = 4;

    /** The protobuf tag of the term (field 1), with which every entry begins. */
    private static final byte TERM_TAG = 0x08;

    private static final byte INDEX_TAG = 0x10;

    /** Unmapped by the garbage collector. The native executable has no arenas. */
    private final ByteBuffer content;

    /**
     * The location of a completely written log entry.
     *
     * @param begin the file offset of the serialized entry
     * @param end the file offset of the next entry
     */
    record SegmentEntry(long index, int begin, int end) {}

    private LogSegmentReader(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            content = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
        }
    }

    static LogSegmentReader open(Path file) throws IOException {
        return new LogSegmentReader(file);
    }

    boolean hasHeader() {
        return content.limit() >= HEADER.length
                && content.slice(0, HEADER.length).equals(ByteBuffer.wrap(HEADER));
    }

    boolean isBlankFrom(int position) {
        int words = position + (content.limit() - position) / Long.BYTES * Long.BYTES;
        for (int i = position; i < words; i += Long.BYTES) {
            if (content.getLong(i) != 0) {
                return false;
            }
        }
        for (int i = Math.max(position, words); i < content.limit(); i++) {
            if (content.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a complete entry starts anywhere after {@code position}. */
    boolean hasCompleteEntryAfter(int position) {
        for (int i = position + 1; i < content.limit(); i++) {
            if (content.get(i) != 0 && entryAt(i) != null) {
                return true;
            }
        }
        return false;
    }

    /** Returns the entry at the file offset, or null if no intact entry starts there. */
    @Nullable SegmentEntry entryAt(int begin) {
        var numbers = content.duplicate().position(Math.min(begin, content.limit()));
        long length = varint(numbers);
        long checksumAt = numbers.position() + length;
        if (length <= 0 || checksumAt + CHECKSUM_BYTES > content.limit()) {
            return null;
        }
        boolean plausible = numbers.get(numbers.position()) == TERM_TAG;
        if (!plausible || !checksumMatches(begin, (int) checksumAt)) {
            return null;
        }
        int contentAt = numbers.position();
        return new SegmentEntry(index(numbers), contentAt, (int) checksumAt + CHECKSUM_BYTES);
    }

    /** Returns an entry's bytes, a serialized LogEntryProto. */
    byte[] contentOf(SegmentEntry entry) {
        var bytes = new byte[entry.end() - CHECKSUM_BYTES - entry.begin()];
        content.get(entry.begin(), bytes);
        return bytes;
    }

    /**
     * Reads an entry's index. Returns 0 if the field is absent, because protobuf omits zero values.
     */
    private static long index(ByteBuffer entry) {
        entry.get();
        varint(entry);
        return entry.get() == INDEX_TAG ? varint(entry) : 0;
    }

    /** Reads a varint of at most ten bytes, or returns -1 if there is none. */
    private static long varint(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; shift < 64 && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
        return -1;
    }

    private boolean checksumMatches(int begin, int checksumAt) {
        var checksum = new CRC32C();
        checksum.update(content.slice(begin, checksumAt - begin));
        return content.getInt(checksumAt) == (int) checksum.getValue();
    }
}
