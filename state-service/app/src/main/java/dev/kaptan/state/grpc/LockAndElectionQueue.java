package dev.kaptan.state.grpc;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.Compare;
import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.KeyValue;
import dev.kaptan.etcd.api.LeaseGrantRequest;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.ResponseHeader;
import dev.kaptan.etcd.api.TxnRequest;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.watch.WatchHub;

import io.grpc.Context;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Semaphore;

/**
 * The wait queue behind locks and elections. Each waiter creates a key under the lock's or
 * election's name, and the owner of the oldest key holds the lock or leads.
 *
 * <p>The keys match those of etcd's {@code concurrency} client package, so its users can join the
 * same queue. Every step is an ordinary request with the caller's permissions.
 */
final class LockAndElectionQueue {

    private static final int TTL_SECONDS = 60;
    private static final ByteString NEXT_OF_SLASH = ByteString.copyFromUtf8("0");

    private final KvService kv;
    private final LeaseService leases;
    private final WatchHub hub;

    LockAndElectionQueue(KvService kv, LeaseService leases, WatchHub hub) {
        this.kv = kv;
        this.leases = leases;
        this.hub = hub;
    }

    /**
     * An entry in the queue.
     *
     * @param created the create revision of its key
     */
    record QueueEntry(ByteString name, ByteString key, long created, long lease) {}

    /**
     * Adds an entry at the end of the queue. If the lease already has an entry, updates its value
     * and returns it.
     */
    QueueEntry join(ByteString name, long lease, ByteString value) {
        long id = lease == 0 ? grant() : lease;
        var key = prefix(name).concat(ByteString.copyFromUtf8(Long.toHexString(id)));
        var joined =
                kv.txn(
                        TxnRequest.newBuilder()
                                .addCompare(createdAt(key, 0))
                                .addSuccess(put(key, value, id))
                                .addFailure(read(RangeRequest.newBuilder().setKey(key)))
                                .build());
        if (joined.getSucceeded()) {
            return new QueueEntry(name, key, joined.getHeader().getRevision(), id);
        }
        var before = joined.getResponses(0).getResponseRange().getKvs(0);
        var queueEntry = new QueueEntry(name, key, before.getCreateRevision(), id);
        if (!before.getValue().equals(value)) {
            updateValue(queueEntry, value);
        }
        return queueEntry;
    }

    /**
     * Blocks until the entry is first in the queue. Returns null if the entry was deleted. If the
     * call is cancelled or fails, removes the entry. As in etcd, the client must keep its lease
     * alive while it waits.
     */
    @Nullable ResponseHeader await(QueueEntry queueEntry) {
        var changes = new Semaphore(0);
        Context.CancellationListener gaveUp = context -> changes.release();
        var call = Context.current();
        call.addListener(gaveUp, Runnable::run);
        try {
            return await(queueEntry, changes);
        } catch (RuntimeException e) {
            leave(queueEntry, e);
            throw e;
        } finally {
            call.removeListener(gaveUp);
        }
    }

    /** Updates the entry's value. Returns null if the entry no longer exists. */
    @Nullable ResponseHeader updateValue(QueueEntry queueEntry, ByteString value) {
        return whileHeld(queueEntry, put(queueEntry.key(), value, queueEntry.lease()));
    }

    /** Deletes the entry. Returns null if it no longer exists. */
    @Nullable ResponseHeader leave(QueueEntry queueEntry) {
        var delete = DeleteRangeRequest.newBuilder().setKey(queueEntry.key());
        return whileHeld(queueEntry, RequestOp.newBuilder().setRequestDeleteRange(delete).build());
    }

    /** Returns the request that reads the first entry of a queue. */
    static RangeRequest first(ByteString name) {
        return queueRange(name)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setLimit(1)
                .build();
    }

    static KeyRange range(ByteString name) {
        var line = queueRange(name);
        return KeyRange.of(line.getKey().toByteArray(), line.getRangeEnd().toByteArray());
    }

    private @Nullable ResponseHeader await(QueueEntry queueEntry, Semaphore changes) {
        while (true) {
            var read =
                    kv.txn(
                            TxnRequest.newBuilder()
                                    .addSuccess(read(lastBefore(queueEntry)))
                                    .addSuccess(
                                            read(
                                                    RangeRequest.newBuilder()
                                                            .setKey(queueEntry.key())))
                                    .build());
            var own = read.getResponses(1).getResponseRange();
            if (own.getKvsCount() == 0
                    || own.getKvs(0).getCreateRevision() != queueEntry.created()) {
                return null;
            }
            var before = read.getResponses(0).getResponseRange();
            if (before.getKvsCount() == 0) {
                return read.getHeader();
            }
            awaitChange(before.getKvs(0), read.getHeader().getRevision() + 1, changes);
        }
    }

    private void awaitChange(KeyValue before, long from, Semaphore changes) {
        try (var watcher = hub.subscribe(changes::release)) {
            watcher.watch(KeyRange.single(before.getKey().toByteArray()), from);
            while (watcher.take().reads().isEmpty()) {
                if (Context.current().isCancelled()) {
                    throw Status.CANCELLED.asRuntimeException();
                }
                changes.acquire();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw EtcdError.STOPPED.exception();
        }
    }

    private void leave(QueueEntry queueEntry, RuntimeException reason) {
        try {
            leave(queueEntry);
        } catch (RuntimeException e) {
            reason.addSuppressed(e);
        }
    }

    private @Nullable ResponseHeader whileHeld(QueueEntry queueEntry, RequestOp step) {
        var done =
                kv.txn(
                        TxnRequest.newBuilder()
                                .addCompare(createdAt(queueEntry.key(), queueEntry.created()))
                                .addSuccess(step)
                                .build());
        return done.getSucceeded() ? done.getHeader() : null;
    }

    private long grant() {
        return leases.grant(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build()).getID();
    }

    private static ByteString prefix(ByteString name) {
        return name.concat(ByteString.copyFromUtf8("/"));
    }

    private static RangeRequest.Builder queueRange(ByteString name) {
        return RangeRequest.newBuilder()
                .setKey(prefix(name))
                .setRangeEnd(name.concat(NEXT_OF_SLASH));
    }

    private static RangeRequest.Builder lastBefore(QueueEntry queueEntry) {
        return queueRange(queueEntry.name())
                .setMaxCreateRevision(queueEntry.created() - 1)
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setLimit(1);
    }

    private static Compare createdAt(ByteString key, long revision) {
        return Compare.newBuilder()
                .setResult(Compare.CompareResult.EQUAL)
                .setTarget(Compare.CompareTarget.CREATE)
                .setKey(key)
                .setCreateRevision(revision)
                .build();
    }

    private static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
    }

    private static RequestOp read(RangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }
}
