package dev.kaptan.state.grpc;

import com.google.protobuf.UnsafeByteOperations;

import dev.kaptan.etcd.api.ResponseHeader;
import dev.kaptan.etcd.api.SnapshotRequest;
import dev.kaptan.etcd.api.SnapshotResponse;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreSnapshot;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.Semaphore;

/**
 * Streams a backup to one client, at the rate the client reads it. The backup holds the state at
 * the start of the call; the store keeps serving meanwhile.
 */
final class SnapshotStreamer {

    /** etcd's snapshot chunk size. */
    private static final int CHUNK_BYTES = 32 * 1024;

    private final ServerCallStreamObserver<SnapshotResponse> client;

    /** Released whenever the client becomes ready or disconnects. */
    private final Semaphore changes = new Semaphore(0);

    /** Creates a streamer. Must be called on the thread that received the gRPC call. */
    SnapshotStreamer(ServerCallStreamObserver<SnapshotResponse> client) {
        this.client = client;
        client.setOnReadyHandler(changes::release);
        client.setOnCancelHandler(changes::release);
    }

    /** Blocks until the whole backup is sent or the client disconnects. */
    void stream(MvccStore store, SnapshotRequest request) {
        var snapshot = StoreSnapshot.of(store);
        try {
            if (request.getAnnounceRevision()) {
                var header = ResponseHeader.newBuilder().setRevision(snapshot.revision());
                client.onNext(SnapshotResponse.newBuilder().setHeader(header).build());
            }
            long bytes = BackupFile.size(snapshot);
            var out = new BufferedOutputStream(new ChunkOutputStream(bytes), CHUNK_BYTES);
            BackupFile.write(snapshot, out);
            out.flush();
            client.onCompleted();
        } catch (ClientDisconnectedException gone) {
            // The client disconnected, so no error can be sent.
        } catch (IOException | RuntimeException e) {
            client.onError(Status.INTERNAL.withDescription(e.getMessage()).asRuntimeException());
        }
    }

    /** Thrown when the client has cancelled or lost its connection. */
    private static final class ClientDisconnectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final class ChunkOutputStream extends OutputStream {

        private long remaining;

        private ChunkOutputStream(long bytes) {
            remaining = bytes;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            for (int from = offset; from < offset + length; from += CHUNK_BYTES) {
                send(
                        Arrays.copyOfRange(
                                bytes, from, Math.min(offset + length, from + CHUNK_BYTES)));
            }
        }

        private void send(byte[] chunk) {
            awaitReady();
            remaining -= chunk.length;
            client.onNext(
                    SnapshotResponse.newBuilder()
                            .setBlob(UnsafeByteOperations.unsafeWrap(chunk))
                            .setRemainingBytes(remaining)
                            .setVersion(MaintenanceService.VERSION)
                            .build());
        }

        private void awaitReady() {
            while (!client.isReady()) {
                if (client.isCancelled()) {
                    throw new ClientDisconnectedException();
                }
                changes.acquireUninterruptibly();
            }
        }
    }
}
