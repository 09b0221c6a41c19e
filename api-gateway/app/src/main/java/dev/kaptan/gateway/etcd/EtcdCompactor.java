package dev.kaptan.gateway.etcd;

import com.google.protobuf.ByteString;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.etcd.api.CompactionRequest;
import dev.kaptan.etcd.api.Compare;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts etcd to the revision of one round ago, which etcd does not do by itself. It shares the
 * work with other gateways and with kube-apiserver by the latter's protocol: a round belongs to the
 * server that raises the version of one key, and another takes over when a round has passed without
 * that. Not thread-safe.
 */
final class EtcdCompactor {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdCompactor.class);
    private static final ByteString KEY = EtcdKeyRanges.key("compact_rev_key");

    private final EtcdUnaryCallExecutor calls;

    /** The key's version and the store's revision in the previous round. */
    private long version;

    private long revision;

    EtcdCompactor(EtcdUnaryCallExecutor calls) {
        this.calls = calls;
    }

    void runRound() {
        long previous = revision;
        try {
            if (claimRound() && previous > 0) {
                var request = CompactionRequest.newBuilder().setRevision(previous).build();
                calls.write("compact", stub -> stub.compact(request));
            }
        } catch (StoreException e) {
            if (e.reason() != StoreException.Reason.COMPACTED) { // the store may compact itself too
                LOG.warn("Failed to compact the store: {}", e.getMessage());
            }
        }
    }

    private boolean claimRound() {
        var unchanged =
                Compare.newBuilder()
                        .setKey(KEY)
                        .setTarget(Compare.CompareTarget.VERSION)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setVersion(version);
        // An empty store must stay empty, for a migration into it.
        var hasCluster =
                unchanged
                        .clone()
                        .setKey(EtcdKeyRanges.key(StoreIdentity.KEY))
                        .setResult(Compare.CompareResult.GREATER)
                        .setVersion(0);
        var put =
                PutRequest.newBuilder()
                        .setKey(KEY)
                        .setValue(ByteString.copyFromUtf8(Long.toString(revision)));
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(unchanged)
                        .addCompare(hasCluster)
                        .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                        .addFailure(
                                RequestOp.newBuilder()
                                        .setRequestRange(RangeRequest.newBuilder().setKey(KEY)))
                        .build();
        var response = calls.write("compact", stub -> stub.txn(txn));
        revision = response.getHeader().getRevision();
        if (response.getSucceeded()) {
            version++;
            return true;
        }
        var found = response.getResponses(0).getResponseRange();
        version = found.getKvsCount() == 0 ? 0 : found.getKvs(0).getVersion();
        return false;
    }
}
