package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.codec.Fsync;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;

/**
 * Backs up the Ratis files that have no checksum: {@code raft-meta} (term and vote) and {@code
 * raft-meta.conf} (members). Also records an applied index, so that a truncated log can be
 * detected.
 *
 * <p>The backup file has two slots that are written alternately, so a torn write leaves the
 * previous backup intact. Slot format: magic, length, payload (sequence number and applied index as
 * varints, then the two length-prefixed files), and a CRC-32C of all preceding bytes.
 */
final class RaftMetadataBackup implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftMetadataBackup.class);
    private static final byte[] MAGIC = "KAPTANG1".getBytes(StandardCharsets.US_ASCII);
    private static final int SLOT_BYTES = 16 * 1024;
    private static final int FRAME_BYTES = MAGIC.length + Integer.BYTES + Integer.BYTES;

    /**
     * The amount added to a restored term, so that this member never votes twice in one term (Raft
     * section 5.2). It exceeds the number of elections possible since the last backup.
     */
    private static final long TERM_SAFETY_MARGIN = 1_000;

    private final ReentrantLock lock = new ReentrantLock();
    private final Path metadata;
    private final Path configuration;
    private final Path file;
    private @Nullable BackupRecord last;
    private @Nullable FileChannel channel;

    /** The content of one backup slot. */
    private record BackupRecord(
            long sequence, long applied, byte[] metadata, byte[] configuration) {}

    /** Loads the backup from a Raft group's directory, which need not exist yet. */
    RaftMetadataBackup(Path group) throws IOException {
        metadata = group.resolve("current").resolve("raft-meta");
        configuration = group.resolve("current").resolve("raft-meta.conf");
        file = group.resolve("guard");
        last = Files.exists(file) ? newest(Files.readAllBytes(file)) : null;
        if (last == null && Files.exists(file)) {
            LOG.warn("{} is damaged and will be rewritten; all other files are verified", file);
        }
    }

    /** Returns an index known to have been applied, or -1 if there is none. */
    long applied() {
        var backupRecord = last;
        return backupRecord == null ? -1 : backupRecord.applied();
    }

    /**
     * Restores each metadata file that differs from its backup, because it may be corrupt. It may
     * also just be newer: Ratis then updates the configuration from the log, and the term is
     * advanced so that this member never votes twice in one term.
     */
    void repair() throws IOException {
        var backupRecord = last;
        if (backupRecord == null) {
            return;
        }
        if (!Arrays.equals(backupRecord.configuration(), content(configuration))) {
            LOG.warn("{} differs from its backup; restoring the backed-up members", configuration);
            replace(configuration, backupRecord.configuration());
        }
        if (!Arrays.equals(backupRecord.metadata(), content(metadata))) {
            long term = term(backupRecord.metadata()) + TERM_SAFETY_MARGIN;
            LOG.warn(
                    "{} differs from its backup; this member continues in term {}", metadata, term);
            var repaired = "term=%d\nvotedFor=\n".formatted(term);
            replace(metadata, repaired.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Backs up the current metadata and applied index. */
    void save(long applied, boolean sync) {
        lock.lock();
        try {
            var before = last;
            if (!Files.exists(metadata)) {
                return;
            }
            var backupRecord =
                    new BackupRecord(
                            before == null ? 0 : before.sequence() + 1,
                            Math.max(applied, before == null ? -1 : before.applied()),
                            contentOrPrevious(metadata, before == null ? null : before.metadata()),
                            contentOrPrevious(
                                    configuration, before == null ? null : before.configuration()));
            write(backupRecord, sync);
            last = backupRecord;
        } catch (IOException e) {
            LOG.warn("{} could not be updated: {}", file, e.toString());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() throws IOException {
        lock.lock();
        try {
            if (channel != null) {
                channel.close();
            }
            channel = null;
        } finally {
            lock.unlock();
        }
    }

    private void write(BackupRecord backupRecord, boolean sync) throws IOException {
        var slot = encode(backupRecord);
        if (slot.remaining() > SLOT_BYTES) {
            throw new IOException("the Raft configuration does not fit in a backup slot");
        }
        if (channel == null) {
            channel = open();
        }
        long position = backupRecord.sequence() % 2 * SLOT_BYTES;
        while (slot.hasRemaining()) {
            position += channel.write(slot, position);
        }
        if (sync) {
            channel.force(false);
        }
    }

    /** Opens the backup file and preallocates it, so that backups still work on a full disk. */
    private FileChannel open() throws IOException {
        var opened =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        if (opened.size() < 2 * SLOT_BYTES) {
            opened.write(ByteBuffer.allocate(2 * SLOT_BYTES), 0);
        }
        return opened;
    }

    private static ByteBuffer encode(BackupRecord backupRecord) {
        var out = new BytesWriter(256);
        out.number(backupRecord.sequence());
        out.number(backupRecord.applied());
        out.bytes(backupRecord.metadata());
        out.bytes(backupRecord.configuration());
        var payload = out.toByteArray();
        var slot = ByteBuffer.allocate(FRAME_BYTES + payload.length);
        slot.put(MAGIC).putInt(payload.length).put(payload);
        return slot.putInt(checksum(slot.array(), 0, slot.position())).flip();
    }

    private static @Nullable BackupRecord newest(byte[] slots) {
        var one = decode(slots, 0);
        var other = decode(slots, SLOT_BYTES);
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.sequence() > other.sequence() ? one : other;
    }

    private static @Nullable BackupRecord decode(byte[] slots, int begin) {
        int payload = begin + MAGIC.length + Integer.BYTES;
        if (slots.length < begin + FRAME_BYTES
                || !Arrays.equals(slots, begin, begin + MAGIC.length, MAGIC, 0, MAGIC.length)) {
            return null;
        }
        var numbers = ByteBuffer.wrap(slots);
        int length = numbers.getInt(begin + MAGIC.length);
        if (length < 0 || length > slots.length - payload - Integer.BYTES) {
            return null;
        }
        int end = payload + length;
        if (numbers.getInt(end) != checksum(slots, begin, end - begin)) {
            return null;
        }
        var in = new BytesReader(Arrays.copyOfRange(slots, payload, end));
        return new BackupRecord(in.number(), in.number(), in.bytes(), in.bytes());
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes, offset, length);
        return (int) checksum.getValue();
    }

    /**
     * Returns the file's content, or its previous content if Ratis left it empty because the disk
     * was full.
     */
    private static byte[] contentOrPrevious(Path file, byte @Nullable [] before)
            throws IOException {
        var content = content(file);
        return content.length == 0 && before != null ? before : content;
    }

    /** Returns the file's bytes, or an empty array if it does not exist. */
    private static byte[] content(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    private static void replace(Path file, byte[] content) throws IOException {
        if (content.length == 0) {
            Files.deleteIfExists(file);
            return;
        }
        var unfinished = file.resolveSibling(file.getFileName() + ".new");
        Files.write(unfinished, content);
        Fsync.sync(unfinished);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        Fsync.sync(file.resolveSibling("."));
    }

    private static long term(byte[] metadata) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(new String(metadata, StandardCharsets.UTF_8)));
        return Long.parseLong(properties.getProperty("term", "0"));
    }
}
