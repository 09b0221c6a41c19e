package dev.kaptan.gateway.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.etcd.api.Compare;
import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.LeaseGrantRequest;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;
import dev.kaptan.etcd.api.TxnResponse;
import dev.kaptan.gateway.store.EtcdLeaseManager;
import dev.kaptan.gateway.store.StoreCallMonitor;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A {@link KeyValueStore} backed by any etcd v3 endpoint. Calls and watches use separate channels,
 * so a large list never delays an event.
 */
public final class EtcdStore implements KeyValueStore {

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final ReconnectingChannel callConnection;
    private final ReconnectingChannel watchConnection;
    private final EtcdUnaryCallExecutor calls;
    private final EtcdLeaseManager leases;
    private final EtcdWatchMultiplexer watches;
    private final EtcdProgressSupport progress;
    private final KeyspaceWatch keyspace;

    public EtcdStore(EtcdEndpoints endpoints, Clock clock, MeterRegistry meters) {
        this(endpoints, clock, meters, EtcdUnaryCallExecutor.DEADLINE);
    }

    EtcdStore(EtcdEndpoints endpoints, Clock clock, MeterRegistry meters, Duration deadline) {
        callConnection = ReconnectingChannel.of(endpoints, executor);
        watchConnection = ReconnectingChannel.of(endpoints, executor);
        calls = new EtcdUnaryCallExecutor(callConnection, deadline, new StoreCallMonitor(meters));
        leases = new EtcdLeaseManager(this::grantLease, clock);
        watches =
                new EtcdWatchMultiplexer(watchConnection, new LostHistoryDetector(calls), executor);
        progress = new EtcdProgressSupport(endpoints, executor);
        keyspace = new KeyspaceWatch(watches);
        Gauge.builder("apiserver.storage.size", calls, EtcdUnaryCallExecutor::databaseBytes)
                .description("Size of the store's database, which counts towards its quota")
                .baseUnit("bytes")
                .tag("storage_cluster_id", "etcd-0")
                .register(meters);
    }

    /** Compacts the store from now on, in turn with the other API servers. */
    public void compactEvery(Duration interval) {
        var compactor = compactor();
        executor.submit(() -> {
            while (true) {
                Thread.sleep(interval);
                requestProgress(); // so that an idle watch could resume afterwards
                compactor.runRound();
            }
        });
    }

    EtcdCompactor compactor() {
        return new EtcdCompactor(calls);
    }

    @Override
    public @Nullable Entry get(String key) {
        var request = RangeRequest.newBuilder().setKey(EtcdKeyRanges.key(key)).build();
        var found = calls.read("get", 0, stub -> stub.range(request));
        return found.getKvsCount() == 0 ? null : EtcdKeyRanges.entry(found.getKvs(0));
    }

    @Override
    public RangeResult list(String prefix, @Nullable String startAfter, int limit, long revision) {
        var from = startAfter == null ? EtcdKeyRanges.key(prefix) : EtcdKeyRanges.after(startAfter);
        var request =
                RangeRequest.newBuilder()
                        .setKey(from)
                        .setRangeEnd(EtcdKeyRanges.prefixEnd(prefix))
                        .setLimit(limit)
                        .setRevision(revision)
                        .build();
        var found = calls.read("list", revision, stub -> stub.range(request));
        var entries = found.getKvsList().stream().map(EtcdKeyRanges::entry).toList();
        long readAt = revision > 0 ? revision : found.getHeader().getRevision();
        long remaining = found.getMore() ? found.getCount() - entries.size() : 0;
        return new RangeResult(entries, readAt, found.getMore(), remaining);
    }

    @Override
    public long currentRevision() {
        var request =
                RangeRequest.newBuilder()
                        .setKey(EtcdKeyRanges.after(""))
                        .setCountOnly(true)
                        .build();
        return calls.read("revision", 0, stub -> stub.range(request)).getHeader().getRevision();
    }

    @Override
    public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        return put(key, value, expectedModRevision, 0);
    }

    @Override
    public WriteOutcome putExpiring(
            String key, byte[] value, long expectedModRevision, long ttlSeconds) {
        try {
            return put(key, value, expectedModRevision, leases.leaseFor(ttlSeconds));
        } catch (StoreException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            leases.forget(ttlSeconds); // it was revoked, or lost in a restore
            return put(key, value, expectedModRevision, leases.leaseFor(ttlSeconds));
        }
    }

    private long grantLease(long seconds) {
        var request = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
        return calls.lease(stub -> stub.leaseGrant(request)).getID();
    }

    private WriteOutcome put(String key, byte[] value, long expectedModRevision, long lease) {
        var name = EtcdKeyRanges.key(key);
        var put =
                PutRequest.newBuilder()
                        .setKey(name)
                        .setValue(UnsafeByteOperations.unsafeWrap(value))
                        .setLease(lease);
        var operation = RequestOp.newBuilder().setRequestPut(put).build();
        return commit(
                expectedModRevision == 0 ? "create" : "update",
                name,
                expectedModRevision,
                operation);
    }

    @Override
    public WriteOutcome delete(String key, long expectedModRevision) {
        var name = EtcdKeyRanges.key(key);
        var operation =
                RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(name))
                        .build();
        return commit("delete", name, expectedModRevision, operation);
    }

    private WriteOutcome commit(
            String operation, ByteString key, long expectedModRevision, RequestOp success) {
        var unchanged =
                Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(expectedModRevision);
        var current = RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key));
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(unchanged)
                        .addSuccess(success)
                        .addFailure(current)
                        .build();
        return outcome(calls.write(operation, stub -> stub.txn(txn)));
    }

    private static WriteOutcome outcome(TxnResponse response) {
        if (response.getSucceeded()) {
            return new WriteOutcome.Done(response.getHeader().getRevision());
        }
        var found = response.getResponses(0).getResponseRange();
        return new WriteOutcome.Conflict(
                found.getKvsCount() == 0 ? null : EtcdKeyRanges.entry(found.getKvs(0)));
    }

    @Override
    public AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        return progress.check()
                ? watches.watch(prefix, startRevision, listener)::run
                : keyspace.watch(prefix, startRevision, listener);
    }

    @Override
    public void requestProgress() {
        if (progress.isTrusted()) {
            watches.requestProgress();
        }
        if (keyspace.isUsed()) {
            executor.submit(() -> keyspace.reportProgressAt(currentRevision()));
        }
    }

    @Override
    public void close() {
        watches.close();
        var channels = List.of(callConnection.channel(), watchConnection.channel());
        channels.forEach(ManagedChannel::shutdownNow);
        channels.forEach(EtcdStore::awaitTermination);
        executor.shutdownNow();
    }

    /** Waits for the channel to terminate, because its remaining callbacks need the executor. */
    private static void awaitTermination(ManagedChannel channel) {
        try {
            channel.awaitTermination(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
