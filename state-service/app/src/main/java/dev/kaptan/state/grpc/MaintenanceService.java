package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.AlarmRequest;
import dev.kaptan.etcd.api.AlarmResponse;
import dev.kaptan.etcd.api.DefragmentRequest;
import dev.kaptan.etcd.api.DefragmentResponse;
import dev.kaptan.etcd.api.DowngradeRequest;
import dev.kaptan.etcd.api.DowngradeResponse;
import dev.kaptan.etcd.api.HashKVRequest;
import dev.kaptan.etcd.api.HashKVResponse;
import dev.kaptan.etcd.api.HashRequest;
import dev.kaptan.etcd.api.HashResponse;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.MoveLeaderRequest;
import dev.kaptan.etcd.api.MoveLeaderResponse;
import dev.kaptan.etcd.api.SnapshotRequest;
import dev.kaptan.etcd.api.SnapshotResponse;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.etcd.api.StatusResponse;
import dev.kaptan.state.mvcc.StoreSnapshot;
import dev.kaptan.state.store.StateStore;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.io.UncheckedIOException;

/** etcd's Maintenance service: status, alarms, hashes, backups and leadership transfer. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {

    /**
     * The etcd version reported to clients, which use it to detect features. For 3.5.13 and later,
     * they assume that a watch's progress response never overtakes earlier events.
     */
    static final String VERSION = "3.5.30";

    /** The cluster version that etcd {@link #VERSION} reports. */
    static final String CLUSTER_VERSION = "3.5.0";

    private final StateStore store;
    private final CallAuthorizer authorizer;
    private final AlarmRequestHandler alarmHandler;
    private final StatusResponseFactory statusFactory;
    private final ResponseHeaderFactory headers;
    private final UnaryCallRunner calls;

    MaintenanceService(
            StateStore store,
            CallAuthorizer authorizer,
            StorageQuota quota,
            ResponseHeaderFactory headers,
            UnaryCallRunner calls) {
        this.store = store;
        this.authorizer = authorizer;
        this.alarmHandler = new AlarmRequestHandler(store, authorizer, headers);
        this.statusFactory = new StatusResponseFactory(store, quota, headers);
        this.headers = headers;
        this.calls = calls;
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
        calls.respond(client, statusFactory::current);
    }

    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> client) {
        calls.respondBlocking(client, () -> alarmHandler.handle(request));
    }

    /**
     * Does nothing: there is no database file to defragment, and compaction frees heap immediately.
     */
    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> client) {
        calls.respond(
                client,
                () -> {
                    authorizer.requireAdmin();
                    return DefragmentResponse.newBuilder().setHeader(headers.current()).build();
                });
    }

    /** Returns a hash of all replicated state, which is the checksum of a snapshot. */
    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    authorizer.requireAdmin();
                    var snapshot = StoreSnapshot.of(store.local());
                    return HashResponse.newBuilder()
                            .setHeader(headers.at(snapshot.revision()))
                            .setHash(checksum(snapshot))
                            .build();
                });
    }

    /** Returns a hash of the keys at a revision. All members must return the same hash. */
    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    authorizer.requireAdmin();
                    var view = store.readLocally();
                    long at = request.getRevision() <= 0 ? view.revision() : request.getRevision();
                    return HashKVResponse.newBuilder()
                            .setHeader(headers.at(view.revision()))
                            .setHash(view.hash(at))
                            .setHashRevision(at)
                            .setCompactRevision(store.local().compactedRevision())
                            .build();
                });
    }

    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
        calls.run(
                client,
                () -> {
                    authorizer.requireAdmin();
                    var call =
                            new SnapshotStreamer(
                                    (ServerCallStreamObserver<SnapshotResponse>) client);
                    calls.executor().execute(() -> calls.run(client, () -> backUp(call, request)));
                });
    }

    /** A restarted member has only its last snapshot until a quorum confirms its log. */
    private void backUp(SnapshotStreamer call, SnapshotRequest request) {
        store.catchUp();
        call.stream(store.local(), request);
    }

    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    authorizer.requireAdmin();
                    if (!store.status().isLeader()) {
                        throw EtcdError.NOT_LEADER.exception();
                    }
                    if (request.getTargetID() != store.status().self().id()) {
                        store.membership().transferLeadership(request.getTargetID());
                    }
                    return MoveLeaderResponse.newBuilder().setHeader(headers.current()).build();
                });
    }

    /** Always fails, because there is no older data format to downgrade to. */
    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> client) {
        calls.respond(
                client,
                () -> {
                    authorizer.requireAdmin();
                    var version = request.getVersion();
                    throw switch (request.getAction()) {
                        case CANCEL -> EtcdError.NO_DOWNGRADE.exception();
                        case VALIDATE, ENABLE, UNRECOGNIZED ->
                                version.matches("\\d+\\.\\d+(\\.\\d+)?")
                                        ? EtcdError.INVALID_DOWNGRADE_TARGET.exception()
                                        : EtcdError.WRONG_DOWNGRADE_VERSION.exception();
                    };
                });
    }

    private static int checksum(StoreSnapshot snapshot) {
        try {
            return snapshot.checksum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
