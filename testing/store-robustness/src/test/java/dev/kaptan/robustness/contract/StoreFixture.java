package dev.kaptan.robustness.contract;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.KeyValue;
import dev.kaptan.etcd.api.LeaseGrantRequest;
import dev.kaptan.etcd.api.LeaseGrpc;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RangeResponse;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.testing.Polling;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running store with helpers that call its last member, which need not be the leader. */
final class StoreFixture implements AutoCloseable {

    private static final int MAX_MESSAGE_BYTES = 64 << 20;

    private final ProcessCluster cluster;
    private final ManagedChannel channel;
    private final boolean supportsMembershipChanges;

    /** Wraps a store that supports membership changes. */
    StoreFixture(ProcessCluster cluster) throws InterruptedException {
        this(cluster, true);
    }

    /**
     * @param supportsMembershipChanges whether the store validates membership changes, rather than
     *     rejecting all of them as unsupported
     */
    StoreFixture(ProcessCluster cluster, boolean supportsMembershipChanges)
            throws InterruptedException {
        this.cluster = cluster;
        this.supportsMembershipChanges = supportsMembershipChanges;
        this.channel =
                ManagedChannelBuilder.forAddress("127.0.0.1", cluster.members().getLast().port())
                        .usePlaintext()
                        .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                        .build();
        awaitWrites();
    }

    boolean supportsMembershipChanges() {
        return supportsMembershipChanges;
    }

    ManagedChannel channel() {
        return channel;
    }

    List<ClusterMember> members() {
        return cluster.members();
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    /** Writes a key and returns the revision. */
    long put(String key, String value) {
        return put(putOf(key, value));
    }

    long put(PutRequest.Builder request) {
        return kv().put(request.build()).getHeader().getRevision();
    }

    long delete(String key) {
        var request = DeleteRangeRequest.newBuilder().setKey(bytes(key)).build();
        return kv().deleteRange(request).getHeader().getRevision();
    }

    RangeResponse range(RangeRequest.Builder request) {
        return kv().range(request.build());
    }

    KeyValue get(String key) {
        return range(rangeOf(key)).getKvs(0);
    }

    boolean has(String key) {
        return range(rangeOf(key)).getCount() == 1;
    }

    long revision() {
        return range(rangeOf("x")).getHeader().getRevision();
    }

    long grant(long ttlSeconds) {
        var request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        return leases().leaseGrant(request).getID();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static PutRequest.Builder putOf(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }

    static RangeRequest.Builder rangeOf(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key));
    }

    /**
     * Returns a request for all keys with the prefix, whose last character must have a successor.
     */
    static RangeRequest.Builder prefixOf(String prefix) {
        return rangeOf(prefix).setRangeEnd(bytes(endOf(prefix)));
    }

    static String endOf(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }

    private void awaitWrites() {
        Polling.await("the first write")
                .ignoreException(StatusRuntimeException.class)
                .untilAsserted(() -> {
                    channel.resetConnectBackoff();
                    put("ready", "yes");
                });
    }

    @Override
    public void close() {
        channel.shutdownNow();
        cluster.close();
    }
}
