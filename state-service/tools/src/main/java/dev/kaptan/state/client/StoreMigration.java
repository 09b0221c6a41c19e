package dev.kaptan.state.client;

import dev.kaptan.etcd.api.CompactionRequest;
import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.KeyValue;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;
import com.google.protobuf.ByteString;


import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Copies all keys of one store into another. Either may be a real etcd.
 *
 * <p>Resource versions never decrease. The migration first raises the target's revision to the
 * source's, so that every copied key gets a higher modification revision than before. At the end it
 * compacts the target; clients that watch from an older revision are told so and list again.
 *
 * @param mostWrites limit of writes for raising the revision, which the API offers no other way to
 *     do
 * @param overwrite whether keys in the target may be deleted
 */
public record StoreMigration(
        StoreClient from,
        StoreClient to,
        long mostWrites,
        boolean overwrite,
        Consumer<String> progress) {

    public static final long USUAL_MOST_WRITES = 1_000_000;

    /** A transaction of etcd may have 128 operations, a request 1.5 MiB. */
    private static final int BATCH_KEYS = 100;

    private static final int BATCH_BYTES = 1 << 20;
    private static final ByteString SCRATCH = ByteString.copyFromUtf8("kaptan/migrate-state");

    /**
     * What was done.
     *
     * @param keys in the target, compared one by one with the source
     * @param leases that the keys are attached to, under their old ids
     */
    public record MigrationResult(long keys, int leases, long fromRevision, long toRevision) {}

    /**
     * @throws MigrationException saying what stands in the way or what differs, and what to do
     */
    public MigrationResult run() {
        var source = new MigrationStore(from);
        var target = new MigrationStore(to);
        requireDifferent(source, target);
        long revision = source.revision();
        requireWithinReach(target, revision);
        clear(target);
        raise(target, revision);
        var leases = new LeaseMigrator(source, target);
        source.entries(revision, entry -> leases.require(entry.getLease()));
        leases.grant();
        copy(source, target, revision);
        long keys = new MigrationVerifier(source, target).run();
        compact(target);
        return new MigrationResult(keys, leases.count(), revision, target.revision());
    }

    /**
     * Two stores may share a cluster id, since it follows from settings that they may share, in
     * etcd as in ours. What tells them apart is a key that is written to one of them.
     */
    private void requireDifferent(MigrationStore source, MigrationStore target) {
        if (source.clusterId() == target.clusterId() && areOne(source, target)) {
            throw new MigrationException(
                    from + " and " + to + " are one cluster: give two different ones");
        }
    }

    private static boolean areOne(MigrationStore source, MigrationStore target) {
        var mark = SCRATCH.concat(ByteString.copyFromUtf8("/" + UUID.randomUUID()));
        target.kv().put(PutRequest.newBuilder().setKey(mark).build());
        try {
            return source.holds(mark);
        } finally {
            target.delete(mark);
        }
    }

    private void clear(MigrationStore target) {
        long there = target.count();
        if (there == 0) {
            return;
        }
        if (!overwrite) {
            throw new MigrationException(
                    to
                            + " holds "
                            + there
                            + " keys already: give an empty store, or --overwrite to delete them");
        }
        progress.accept("deleting " + there + " keys of the target");
        target.kv()
                .deleteRange(
                        DeleteRangeRequest.newBuilder()
                                .setKey(MigrationStore.FIRST)
                                .setRangeEnd(MigrationStore.FIRST)
                                .build());
    }

    private void requireWithinReach(MigrationStore target, long revision) {
        long missing = revision - target.revision();
        if (missing > mostWrites) {
            throw new MigrationException(
                    ("the target stands %d revisions behind the source, and raising it would take"
                         + " as many writes. Raise it offline (docs/runbooks/move-to-etcd.md says"
                         + " how), or allow them with --most-writes %d")
                            .formatted(missing, missing));
        }
    }

    private void raise(MigrationStore target, long revision) {
        long missing = revision - target.revision();
        if (missing <= 0) {
            return;
        }
        progress.accept("raising the target's revision by " + missing);
        var put = PutRequest.newBuilder().setKey(SCRATCH).build();
        new ParallelWrites(missing).run(() -> target.kv().put(put));
        target.delete(SCRATCH);
    }

    private void copy(MigrationStore source, MigrationStore target, long revision) {
        progress.accept("copying " + source.count() + " keys at revision " + revision);
        var batch = new PutBatch(target);
        source.entries(revision, batch::add);
        batch.write();
    }

    private static void compact(MigrationStore target) {
        target.kv().compact(CompactionRequest.newBuilder().setRevision(target.revision()).build());
    }

    /** Puts that share a transaction. */
    private static final class PutBatch {

        private final MigrationStore target;
        private final List<RequestOp> operations = new ArrayList<>();
        private int bytes;

        private PutBatch(MigrationStore target) {
            this.target = target;
        }

        void add(KeyValue entry) {
            int size = entry.getSerializedSize();
            if (operations.size() == BATCH_KEYS || bytes + size > BATCH_BYTES) {
                write();
            }
            var put =
                    PutRequest.newBuilder()
                            .setKey(entry.getKey())
                            .setValue(entry.getValue())
                            .setLease(entry.getLease());
            operations.add(RequestOp.newBuilder().setRequestPut(put).build());
            bytes += size;
        }

        void write() {
            if (!operations.isEmpty()) {
                target.kv().txn(TxnRequest.newBuilder().addAllSuccess(operations).build());
            }
            operations.clear();
            bytes = 0;
        }
    }
}
