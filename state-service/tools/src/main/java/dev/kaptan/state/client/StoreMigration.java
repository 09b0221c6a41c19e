package dev.kaptan.state.client;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.CompactionRequest;
import dev.kaptan.etcd.api.DeleteRangeRequest;
import dev.kaptan.etcd.api.KeyValue;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.RequestOp;
import dev.kaptan.etcd.api.TxnRequest;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Copies all keys from one store to another. Either may be upstream etcd.
 *
 * <p>Resource versions never decrease. The migration first raises the target's revision to the
 * source's, so every copied key gets a higher mod revision than before. Finally it compacts the
 * target, so clients that watch from an older revision get a compaction error and relist.
 *
 * @param maxWrites the limit on the dummy writes that raise the target's revision, which the etcd
 *     API cannot set directly
 * @param overwrite whether keys in the target may be deleted
 */
public record StoreMigration(
        StoreClient from,
        StoreClient to,
        long maxWrites,
        boolean overwrite,
        Consumer<String> progress) {

    public static final long DEFAULT_MAX_WRITES = 1_000_000;

    /** The maximum number of keys per transaction. etcd allows 128 operations and 1.5 MiB. */
    private static final int BATCH_KEYS = 100;

    private static final int BATCH_BYTES = 1 << 20;
    private static final ByteString SCRATCH = ByteString.copyFromUtf8("kaptan/migrate-state");

    /**
     * The result of a migration.
     *
     * @param keys the number of keys in the target, each verified against the source
     * @param leases the number of leases migrated with their original IDs
     */
    public record MigrationResult(long keys, int leases, long fromRevision, long toRevision) {}

    /**
     * Runs the migration.
     *
     * @throws MigrationException if it cannot start or the stores differ afterwards; the message
     *     explains the fix
     */
    public MigrationResult run() {
        var source = new MigrationStoreClient(from);
        var target = new MigrationStoreClient(to);
        requireDifferent(source, target);
        long revision = source.revision();
        requireRevisionGapWithinLimit(target, revision);
        clear(target);
        raiseRevision(target, revision);
        var leases = new LeaseMigrator(source, target);
        source.entries(revision, entry -> leases.add(entry.getLease()));
        leases.grant();
        copy(source, target, revision);
        long keys = new MigrationVerifier(source, target).run();
        compact(target);
        return new MigrationResult(keys, leases.count(), revision, target.revision());
    }

    /**
     * Fails if source and target are the same cluster. Distinct clusters can share an ID, so equal
     * IDs are checked by writing a marker key.
     */
    private void requireDifferent(MigrationStoreClient source, MigrationStoreClient target) {
        if (source.clusterId() == target.clusterId() && isSameCluster(source, target)) {
            throw new MigrationException(
                    from + " and " + to + " are the same cluster: specify two different ones");
        }
    }

    private static boolean isSameCluster(MigrationStoreClient source, MigrationStoreClient target) {
        var mark = SCRATCH.concat(ByteString.copyFromUtf8("/" + UUID.randomUUID()));
        target.kv().put(PutRequest.newBuilder().setKey(mark).build());
        try {
            return source.containsKey(mark);
        } finally {
            target.delete(mark);
        }
    }

    private void clear(MigrationStoreClient target) {
        long existingKeys = target.count();
        if (existingKeys == 0) {
            return;
        }
        if (!overwrite) {
            throw new MigrationException(
                    to
                            + " holds "
                            + existingKeys
                            + " keys already: use an empty store, or --overwrite to delete them");
        }
        progress.accept("deleting " + existingKeys + " keys of the target");
        target.kv()
                .deleteRange(
                        DeleteRangeRequest.newBuilder()
                                .setKey(MigrationStoreClient.ZERO_BYTE)
                                .setRangeEnd(MigrationStoreClient.ZERO_BYTE)
                                .build());
    }

    private void requireRevisionGapWithinLimit(MigrationStoreClient target, long revision) {
        long missing = revision - target.revision();
        if (missing > maxWrites) {
            throw new MigrationException(
                    ("the target is %d revisions behind the source, and raising it would take as"
                         + " many writes. Raise it offline (see docs/how-to/external-store.md), or"
                         + " allow the writes with --max-writes %d")
                            .formatted(missing, missing));
        }
    }

    private void raiseRevision(MigrationStoreClient target, long revision) {
        long missing = revision - target.revision();
        if (missing <= 0) {
            return;
        }
        progress.accept("raising the target's revision by " + missing);
        var put = PutRequest.newBuilder().setKey(SCRATCH).build();
        new ConcurrentWriteRepeater(missing).run(() -> target.kv().put(put));
        target.delete(SCRATCH);
    }

    private void copy(MigrationStoreClient source, MigrationStoreClient target, long revision) {
        progress.accept("copying " + source.count() + " keys at revision " + revision);
        var batch = new PutBatch(target);
        source.entries(revision, batch::add);
        batch.write();
    }

    private static void compact(MigrationStoreClient target) {
        target.kv().compact(CompactionRequest.newBuilder().setRevision(target.revision()).build());
    }

    /** Puts that share a transaction. */
    private static final class PutBatch {

        private final MigrationStoreClient target;
        private final List<RequestOp> operations = new ArrayList<>();
        private int bytes;

        private PutBatch(MigrationStoreClient target) {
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
