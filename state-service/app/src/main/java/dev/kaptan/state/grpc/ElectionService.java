package dev.kaptan.state.grpc;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.CampaignRequest;
import dev.kaptan.etcd.api.CampaignResponse;
import dev.kaptan.etcd.api.ElectionGrpc;
import dev.kaptan.etcd.api.LeaderKey;
import dev.kaptan.etcd.api.LeaderRequest;
import dev.kaptan.etcd.api.LeaderResponse;
import dev.kaptan.etcd.api.ProclaimRequest;
import dev.kaptan.etcd.api.ProclaimResponse;
import dev.kaptan.etcd.api.ResignRequest;
import dev.kaptan.etcd.api.ResignResponse;
import dev.kaptan.state.watch.WatchHub;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.Semaphore;

/**
 * etcd's v3election service. The candidate with the oldest key under the election's name is the
 * leader, and that key holds the value that the leader proclaims.
 */
final class ElectionService extends ElectionGrpc.ElectionImplBase {

    private final LockAndElectionQueue queue;
    private final KvService kv;
    private final WatchHub hub;
    private final ResponseHeaderFactory headers;
    private final UnaryCallRunner calls;

    ElectionService(
            LockAndElectionQueue queue,
            KvService kv,
            WatchHub hub,
            ResponseHeaderFactory headers,
            UnaryCallRunner calls) {
        this.queue = queue;
        this.kv = kv;
        this.hub = hub;
        this.headers = headers;
        this.calls = calls;
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    var place =
                            queue.join(request.getName(), request.getLease(), request.getValue());
                    var header = queue.await(place);
                    if (header == null) {
                        throw electionError("election: session is expired");
                    }
                    return CampaignResponse.newBuilder()
                            .setHeader(header)
                            .setLeader(
                                    LeaderKey.newBuilder()
                                            .setName(place.name())
                                            .setKey(place.key())
                                            .setRev(place.created())
                                            .setLease(place.lease()))
                            .build();
                });
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    var place = toEntry(request.hasLeader(), request.getLeader());
                    var header = queue.updateValue(place, request.getValue());
                    if (header == null) {
                        throw electionError("election: not leader");
                    }
                    return ProclaimResponse.newBuilder().setHeader(header).build();
                });
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    var leader = leader(request.getName());
                    if (!leader.hasKv()) {
                        throw electionError("election: no leader");
                    }
                    return leader;
                });
    }

    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> client) {
        var stream = (ServerCallStreamObserver<LeaderResponse>) client;
        var changes = new Semaphore(0);
        stream.setOnReadyHandler(changes::release);
        var call = Context.current();
        call.addListener(context -> changes.release(), Runnable::run);
        calls.executor()
                .execute(
                        call.wrap(() ->
                                calls.run(client, () -> streamLeader(request, stream, changes))));
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    var header = queue.leave(toEntry(request.hasLeader(), request.getLeader()));
                    return ResignResponse.newBuilder()
                            .setHeader(header == null ? headers.current() : header)
                            .build();
                });
    }

    /** Sends the latest leader after each change. A slow client may miss short-lived values. */
    private void streamLeader(
            LeaderRequest request,
            ServerCallStreamObserver<LeaderResponse> client,
            Semaphore changes) {
        try (var watcher = hub.subscribe(changes::release)) {
            watcher.watch(LockAndElectionQueue.range(request.getName()), 0);
            for (long reported = 0; !Context.current().isCancelled(); awaitChange(changes)) {
                watcher.take();
                var leader = leader(request.getName());
                if (client.isReady()
                        && leader.hasKv()
                        && leader.getKv().getModRevision() != reported) {
                    reported = leader.getKv().getModRevision();
                    client.onNext(leader);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw EtcdError.STOPPED.exception();
        }
    }

    /** Waits for a change, then discards further signals, because the next read covers them. */
    private static void awaitChange(Semaphore changes) throws InterruptedException {
        changes.acquire();
        changes.drainPermits();
    }

    /** Returns the election's leader, or a response without a key if it has none. */
    private LeaderResponse leader(ByteString name) {
        var first = kv.range(LockAndElectionQueue.first(name));
        var response = LeaderResponse.newBuilder().setHeader(first.getHeader());
        first.getKvsList().forEach(response::setKv);
        return response.build();
    }

    private static LockAndElectionQueue.QueueEntry toEntry(boolean given, LeaderKey leader) {
        if (!given) {
            throw electionError("\"leader\" field must be provided");
        }
        return new LockAndElectionQueue.QueueEntry(
                leader.getName(), leader.getKey(), leader.getRev(), leader.getLease());
    }

    private static StatusRuntimeException electionError(String reason) {
        return Status.UNKNOWN.withDescription(reason).asRuntimeException();
    }
}
