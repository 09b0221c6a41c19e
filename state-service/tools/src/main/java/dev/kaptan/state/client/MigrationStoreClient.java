package dev.kaptan.state.client;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.KeyValue;
import dev.kaptan.etcd.api.LeaseGrpc;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RangeResponse;

import io.grpc.ManagedChannel;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The source or target store of a migration. */
final class MigrationStoreClient {

    /**
     * A single zero byte. As a key, it is the lowest one; as a range end, it means no upper bound.
     */
    static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private static final int PAGE_SIZE = 200;
    private static final long CALL_SECONDS = 60;

    private final ManagedChannel channel;

    MigrationStoreClient(StoreClient client) {
        channel = client.anyChannel();
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
    }

    LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
    }

    long clusterId() {
        return countAll().getHeader().getClusterId();
    }

    long revision() {
        return countAll().getHeader().getRevision();
    }

    long count() {
        return countAll().getCount();
    }

    /** Returns whether the key exists, using a linearizable read. */
    boolean containsKey(ByteString key) {
        var range = RangeRequest.newBuilder().setKey(key).setCountOnly(true).build();
        return kv().range(range).getCount() == 1;
    }

    void delete(ByteString key) {
        kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(key).build());
    }

    private RangeResponse countAll() {
        return kv().range(everythingFrom(ZERO_BYTE).setCountOnly(true).build());
    }

    void entries(long revision, Consumer<KeyValue> consumer) {
        iterator(revision).forEachRemaining(consumer);
    }

    /** Iterates over all keys at a revision, in order, one page at a time. */
    Iterator<KeyValue> iterator(long revision) {
        return new PagingIterator(revision);
    }

    private static RangeRequest.Builder everythingFrom(ByteString key) {
        return RangeRequest.newBuilder().setKey(key).setRangeEnd(ZERO_BYTE);
    }

    private final class PagingIterator implements Iterator<KeyValue> {

        private final long revision;
        private ByteString next = ZERO_BYTE;
        private Iterator<KeyValue> page = List.<KeyValue>of().iterator();
        private boolean more = true;

        private PagingIterator(long revision) {
            this.revision = revision;
        }

        @Override
        public boolean hasNext() {
            while (!page.hasNext() && more) {
                read();
            }
            return page.hasNext();
        }

        @Override
        public KeyValue next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            var entry = page.next();
            next = entry.getKey().concat(ZERO_BYTE);
            return entry;
        }

        private void read() {
            var request = everythingFrom(next).setRevision(revision).setLimit(PAGE_SIZE).build();
            var response = kv().range(request);
            page = response.getKvsList().iterator();
            more = response.getMore();
        }
    }
}
