package dev.kaptan.benchmarks.etcd;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.CompactionRequest;
import dev.kaptan.etcd.api.Compare;
import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/** The store requests that are measured, with their setup and cleanup. */
final class StoreOperations {

    /** The number of keys that puts, gets and ranges are spread over. */
    static final int KEYS = 10_000;

    static final String PREFIX = "/benchmark/";

    private static final ByteString PREFIX_END = ByteString.copyFromUtf8("/benchmark0");
    private static final ByteString VALUE =
            ByteString.copyFrom(bytes(new SplittableRandom(1), 1500));
    private static final int PAGE_SIZE = 500;

    private final EtcdChannels channels;

    /** For each client, the mod revision of the key that it updates, or 0 before the key exists. */
    private final AtomicLongArray revisions;

    StoreOperations(EtcdChannels channels, int clients) {
        this.channels = channels;
        this.revisions = new AtomicLongArray(clients);
    }

    private static byte[] bytes(SplittableRandom random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    void fill(int client, int number) {
        channels.kv(client).put(putOf(key(number)));
    }

    void put(int client, int number) {
        channels.kv(client).put(putOf(anyKey(client, number)));
    }

    void get(int client, int number) {
        var request = RangeRequest.newBuilder().setKey(anyKey(client, number)).build();
        if (channels.kv(client).range(request).getKvsCount() != 1) {
            throw new IllegalStateException("a key that was written is missing");
        }
    }

    /** Reads a page of {@value #PAGE_SIZE} keys, as an API server's list does. */
    void range(int client, int number) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(key(Math.floorMod(client * 7919 + number * 31, KEYS - PAGE_SIZE)))
                        .setRangeEnd(PREFIX_END)
                        .setLimit(PAGE_SIZE)
                        .build();
        if (channels.kv(client).range(request).getKvsCount() != PAGE_SIZE) {
            throw new IllegalStateException("a page is not full");
        }
    }

    /** Updates the client's own key with a compare-and-swap transaction, as an API server does. */
    void update(int client, int number) {
        ByteString key = ByteString.copyFromUtf8("/benchmark-own/" + client);
        var unchanged =
                Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(revisions.get(client));
        var update =
                TxnRequest.newBuilder()
                        .addCompare(unchanged)
                        .addSuccess(RequestOp.newBuilder().setRequestPut(putOf(key)));
        var response = channels.kv(client).txn(update.build());
        if (!response.getSucceeded()) {
            throw new IllegalStateException("a key with a single writer has changed unexpectedly");
        }
        revisions.set(client, response.getHeader().getRevision());
    }

    /** Deletes all benchmark keys and compacts their history. */
    void clear() {
        var kv = channels.kv(0);
        var request =
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/benchmark"))
                        .setRangeEnd(PREFIX_END);
        var response = kv.deleteRange(request.build());
        if (response.getDeleted() > 0) {
            long revision = response.getHeader().getRevision();
            kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
        }
    }

    static PutRequest putOf(ByteString key) {
        return PutRequest.newBuilder().setKey(key).setValue(VALUE).build();
    }

    private static ByteString anyKey(int client, int number) {
        return key(Math.floorMod(client * 7919 + number * 31, KEYS));
    }

    static ByteString key(int number) {
        return ByteString.copyFromUtf8("%skey-%06d".formatted(PREFIX, number));
    }
}
