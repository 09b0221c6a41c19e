package dev.kaptan.state.backup;

import dev.kaptan.service.Sha256;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.SnapshotReader;
import dev.kaptan.state.mvcc.StoreSnapshot;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;

/**
 * A backup file in the format that etcd's Maintenance.Snapshot call streams here: a store snapshot,
 * zero padding to a multiple of 512 bytes, and the SHA-256 of all preceding bytes
 * (docs/reference/state-format.md).
 */
public record BackupFile(Path path) {

    private static final int HASH_BYTES = 32;

    /**
     * Backups are padded to a multiple of this size, because etcdctl checks the length to detect a
     * truncated stream.
     */
    private static final int BLOCK_BYTES = 512;

    private static final int BUFFER = 1 << 20;

    /** The first bytes of every Kaptan snapshot, regardless of version. */
    private static final String MAGIC = "KAPTANS";

    /**
     * etcd's snapshot is a bbolt file, which has this number after the header of its first page.
     */
    private static final int BOLT_MAGIC = 0xED0CDAED;

    private static final int BOLT_MAGIC_OFFSET = 16;

    /**
     * A summary of a backup's contents.
     *
     * @param content null for a snapshot of upstream etcd, for which only the checksum can be
     *     verified
     */
    public record Summary(long bytes, @Nullable MvccStore content) {

        public boolean kaptanFormat() {
            return content != null;
        }

        /** Returns the store of a backup in Kaptan's format. */
        public MvccStore store() {
            return Objects.requireNonNull(content, "a snapshot of etcd cannot be read");
        }

        /** Returns the store revision at backup time, or 0 for an etcd snapshot. */
        public long revision() {
            return content == null ? 0 : content.revision();
        }

        public int keys() {
            return content == null ? 0 : content.view().keyCount();
        }
    }

    /**
     * Reads and verifies the whole file.
     *
     * @throws IOException if the file is truncated, corrupt or not a backup
     */
    public Summary verify() throws IOException {
        verifyHash();
        return new Summary(Files.size(path), isKaptanFormat() ? parse() : null);
    }

    /**
     * Verifies the file's checksums and returns the store that it contains.
     *
     * @throws IOException if the file is truncated, corrupt or not a Kaptan backup
     */
    public MvccStore read() throws IOException {
        verifyHash();
        if (!isKaptanFormat()) {
            throw new IOException(
                    path
                            + " is not a backup of Kaptan's store; restore an etcd snapshot with"
                            + " `etcdutl snapshot restore`");
        }
        return parse();
    }

    /**
     * Writes a snapshot in the backup format. The caller buffers, flushes and closes the stream.
     */
    public static void write(StoreSnapshot snapshot, OutputStream target) throws IOException {
        var digest = Sha256.digest();
        var counted = new ByteCountingOutputStream(new DigestOutputStream(target, digest));
        snapshot.writeTo(counted);
        counted.write(new byte[Math.floorMod(-counted.count(), BLOCK_BYTES)]);
        target.write(digest.digest());
    }

    /** Returns the backup's size in bytes. Serializes the whole snapshot to count them. */
    public static long size(StoreSnapshot snapshot) throws IOException {
        var counted = new ByteCountingOutputStream(OutputStream.nullOutputStream());
        write(snapshot, counted);
        return counted.count();
    }

    private MvccStore parse() throws IOException {
        try (var in = open()) {
            return SnapshotReader.read(in);
        } catch (IOException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether the file starts like a backup of this store or of etcd, even if it is
     * damaged.
     */
    public boolean hasKnownFormat() throws IOException {
        try (var in = open()) {
            var start =
                    ByteBuffer.wrap(in.readNBytes(BOLT_MAGIC_OFFSET + Integer.BYTES))
                            .order(ByteOrder.LITTLE_ENDIAN);
            return isKaptanFormat()
                    || (start.capacity() == BOLT_MAGIC_OFFSET + Integer.BYTES
                            && start.getInt(BOLT_MAGIC_OFFSET) == BOLT_MAGIC);
        }
    }

    private boolean isKaptanFormat() throws IOException {
        try (var in = open()) {
            var begin = new String(in.readNBytes(MAGIC.length()), StandardCharsets.US_ASCII);
            return begin.equals(MAGIC);
        }
    }

    private void verifyHash() throws IOException {
        long content = Files.size(path) - HASH_BYTES;
        if (content <= 0) {
            throw new IOException(path + " is too short for a backup");
        }
        var digest = Sha256.digest();
        byte[] expected;
        try (var in = open()) {
            var buffer = new byte[BUFFER];
            for (long left = content; left > 0; ) {
                int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
                digest.update(buffer, 0, Math.max(0, read));
                left = read < 0 ? 0 : left - read;
            }
            expected = in.readNBytes(HASH_BYTES);
        }
        var found = digest.digest();
        if (!MessageDigest.isEqual(found, expected)) {
            throw new IOException(
                    path
                            + " is damaged or truncated: its SHA-256 is "
                            + HexFormat.of().formatHex(found)
                            + ", but the stored checksum is "
                            + HexFormat.of().formatHex(expected));
        }
    }

    private InputStream open() throws IOException {
        return new BufferedInputStream(Files.newInputStream(path), BUFFER);
    }
}
