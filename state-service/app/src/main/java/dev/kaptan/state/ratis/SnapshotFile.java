package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedStateMachine;
import dev.kaptan.state.log.ReplicatedStateMachine.FrozenState;

import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.MD5FileUtil;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Reads and writes one snapshot file.
 *
 * <p>Format: magic, term and index of the last covered entry, the state machine's state, and a
 * CRC-32C of all preceding bytes. Term and index are also in the file name, so a file copied over
 * another one is detected. Files from early versions start with the state and are protected only by
 * their MD5.
 */
final class SnapshotFile {

    private static final byte[] MAGIC = "KAPTANF1".getBytes(StandardCharsets.US_ASCII);
    private static final int BUFFER = 1 << 20;

    private SnapshotFile() {}

    static MD5Hash write(Path file, TermIndex covered, FrozenState frozen) throws IOException {
        var digest = MD5FileUtil.newMD5();
        try (var out = new FileOutputStream(file.toFile())) {
            var buffered = new BufferedOutputStream(new DigestOutputStream(out, digest), BUFFER);
            var checked = new CheckedOutputStream(buffered, new CRC32C());
            var data = new DataOutputStream(checked);
            data.write(MAGIC);
            data.writeLong(covered.getTerm());
            data.writeLong(covered.getIndex());
            frozen.writeTo(data);
            data.writeInt((int) checked.getChecksum().getValue());
            data.flush();
            out.getFD().sync();
        }
        return MD5Hash.newInstance(digest.digest());
    }

    /**
     * Restores the state machine from the file and returns the file's MD5, which Ratis needs. The
     * MD5 is computed in parallel, because it takes as long as the restore. If the file is corrupt,
     * throws an exception that names it.
     */
    static MD5Hash read(Path file, TermIndex covered, ReplicatedStateMachine<?> stateMachine)
            throws IOException {
        var digest = CompletableFuture.supplyAsync(() -> digest(file));
        try (var in = new BufferedInputStream(Files.newInputStream(file), BUFFER)) {
            in.mark(MAGIC.length);
            if (Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                readFramed(in, covered, stateMachine);
            } else {
                in.reset();
                requireStored(digest.join(), file);
                stateMachine.restore(in);
            }
            return digest.join();
        } catch (IOException | RuntimeException e) {
            throw new IOException(
                    CorruptFileExceptions.of(file, String.valueOf(e.getMessage())).getMessage(), e);
        }
    }

    /**
     * Computes the file's MD5. {@link MD5FileUtil#computeMd5ForFile} would leave the whole file
     * memory-mapped.
     */
    private static MD5Hash digest(Path file) {
        var digest = MD5FileUtil.newMD5();
        try (var in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
            return MD5Hash.newInstance(digest.digest());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void requireStored(MD5Hash digest, Path file) throws IOException {
        if (!digest.equals(MD5FileUtil.readStoredMd5ForFile(file.toFile()))) {
            throw new IOException("it has no header and does not match its stored digest");
        }
    }

    private static void readFramed(
            InputStream in, TermIndex covered, ReplicatedStateMachine<?> stateMachine)
            throws IOException {
        var checked = new CheckedInputStream(in, new CRC32C());
        checked.getChecksum().update(MAGIC);
        var data = new DataInputStream(checked);
        var written = TermIndex.valueOf(data.readLong(), data.readLong());
        if (!written.equals(covered)) {
            throw new IOException("its content covers " + written);
        }
        stateMachine.restore(checked);
        int expected = (int) checked.getChecksum().getValue();
        if (data.readInt() != expected) {
            throw new IOException("its checksum does not match its content");
        }
        if (in.read() >= 0) {
            throw new IOException("it has trailing data");
        }
    }
}
