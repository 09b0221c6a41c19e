package dev.kaptan.state.client;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.SnapshotRequest;
import dev.kaptan.etcd.api.SnapshotResponse;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreSnapshot;
import dev.kaptan.state.restore.MemberDataDirectory;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/** Writes a store's state, consistent at one revision, to a file. */
public final class StoreBackup implements AutoCloseable {

    private static final int BUFFER = 1 << 16;

    private final Context.CancellableContext call = Context.current().withCancellation();
    private final Iterator<SnapshotResponse> chunks;

    private StoreBackup(Channel member) {
        var previous = call.attach();
        try {
            chunks =
                    MaintenanceGrpc.newBlockingStub(member)
                            .snapshot(
                                    SnapshotRequest.newBuilder().setAnnounceRevision(true).build());
        } finally {
            call.detach(previous);
        }
    }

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
        try (var backup = new StoreBackup(store.anyChannel())) {
            return backup.writeTo(file);
        }
    }

    /**
     * Starts a backup that has every write acknowledged before this call, and none that begins
     * after {@link #awaitRevision}. Neither waits for the data. Without a leader, it has what one
     * member has applied.
     */
    public static StoreBackup begin(StoreClient store) throws IOException {
        var member = store.anyChannel();
        try {
            // A member streams its own state. It has caught up once it serves a linearizable read.
            if (StoreClient.status(member).getLeader() != 0) {
                KVGrpc.newBlockingStub(member)
                        .withDeadlineAfter(StoreClient.STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("/"))
                                        .build());
            }
        } catch (StatusRuntimeException e) {
            throw interrupted(e);
        }
        return new StoreBackup(member);
    }

    /** Waits until the store has chosen the revision. */
    public void awaitRevision() throws IOException {
        try {
            var _ = chunks.hasNext();
        } catch (StatusRuntimeException e) {
            throw interrupted(e);
        }
    }

    /** Completes the backup, like {@link #take(StoreClient, Path)}. */
    public BackupFile.Summary writeTo(Path file) throws IOException {
        return take(this::stream, file);
    }

    /** Cancels a backup that has not been written. */
    @Override
    public void close() {
        call.close();
    }

    /**
     * Like {@link #take(StoreClient, Path)}, for a stopped member.
     *
     * @throws IOException if the member is running or its files are corrupt; no file is left behind
     */
    public static BackupFile.Summary take(MemberDataDirectory member, Path file)
            throws IOException {
        return take(member.read(), file);
    }

    /** Like {@link #take(StoreClient, Path)}, for a store in this process. */
    public static BackupFile.Summary take(MvccStore store, Path file) throws IOException {
        var state = StoreSnapshot.of(store);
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

    private void stream(OutputStream target) throws IOException {
        try {
            while (chunks.hasNext()) {
                chunks.next().getBlob().writeTo(target);
            }
        } catch (StatusRuntimeException e) {
            throw interrupted(e);
        }
    }

    private static IOException interrupted(StatusRuntimeException e) {
        return new IOException("the backup was interrupted: " + StoreClient.reason(e), e);
    }
}
