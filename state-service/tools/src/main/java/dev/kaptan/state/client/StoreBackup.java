package dev.kaptan.state.client;

import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.SnapshotRequest;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.mvcc.StoreSnapshot;
import dev.kaptan.state.restore.MemberDataDirectory;

import io.grpc.StatusRuntimeException;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a store's state, consistent at one revision, to a file. */
public final class StoreBackup {

    private static final int BUFFER = 1 << 16;

    private StoreBackup() {}

    /** Writes a backup's bytes. */
    private interface BackupSource {
        void writeTo(OutputStream target) throws IOException;
    }

    /**
     * Backs up a running store. The file gets its final name only after it is verified.
     *
     * @throws IOException if the stream is interrupted or the data is corrupt; no file is left
     *     behind
     */
    public static BackupFile.Summary take(StoreClient store, Path file) throws IOException {
        return take(target -> stream(store, target), file);
    }

    /**
     * Like {@link #take(StoreClient, Path)}, for a stopped member.
     *
     * @throws IOException if the member is running or its files are corrupt; no file is left behind
     */
    public static BackupFile.Summary take(MemberDataDirectory member, Path file)
            throws IOException {
        var state = StoreSnapshot.of(member.read());
        return take(target -> BackupFile.write(state, target), file);
    }

    private static BackupFile.Summary take(BackupSource source, Path file) throws IOException {
        var unfinished = file.resolveSibling(file.getFileName() + ".part");
        try {
            write(source, unfinished);
            var summary = new BackupFile(unfinished).verify();
            DurableFiles.rename(unfinished, file);
            return summary;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Writes the backup to a file that only its owner can read, because it contains Secrets. */
    private static void write(BackupSource source, Path target) throws IOException {
        Files.deleteIfExists(target);
        OwnerOnlyFiles.create(target);
        try (var out = new FileOutputStream(target.toFile())) {
            var buffered = new BufferedOutputStream(out, BUFFER);
            source.writeTo(buffered);
            buffered.flush();
            out.getFD().sync();
        }
    }

    private static void stream(StoreClient store, OutputStream target) throws IOException {
        var chunks =
                MaintenanceGrpc.newBlockingStub(store.anyChannel())
                        .snapshot(SnapshotRequest.getDefaultInstance());
        try {
            while (chunks.hasNext()) {
                chunks.next().getBlob().writeTo(target);
            }
        } catch (StatusRuntimeException e) {
            throw new IOException("the backup was interrupted: " + StoreClient.reason(e), e);
        }
    }
}
