package dev.kaptan.state.postgres;

import dev.kaptan.state.mvcc.KeyChange;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StagedChanges;
import dev.kaptan.state.store.StagedBatch;
import dev.kaptan.state.store.StoreStateMachine;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataRetrievalFailureException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * This instance's in-memory copy of the database tables. Applies log entries in order, on one
 * thread at a time.
 */
final class InMemoryReplica {

    private static final Logger LOG = LoggerFactory.getLogger(InMemoryReplica.class);
    private static final UUID NONE = new UUID(0, 0);

    private final StoreStateMachine stateMachine;
    private final LogEntryRepository batches;
    private final RevisionRepository revisions;
    private final LeaseRepository leases;
    private final AdminStateRepository administrations;
    private final BroadcastCommandRepository announcements;
    private volatile LogEntryRow applied = new LogEntryRow(-1, NONE, 0, 0);

    InMemoryReplica(StoreStateMachine stateMachine, PostgresDatabase database) {
        this.stateMachine = stateMachine;
        this.batches = database.repository(LogEntryRepository.class);
        this.revisions = database.repository(RevisionRepository.class);
        this.leases = database.repository(LeaseRepository.class);
        this.administrations = database.repository(AdminStateRepository.class);
        this.announcements = database.repository(BroadcastCommandRepository.class);
    }

    long appliedIndex() {
        return applied.index();
    }

    /** Compares IDs, because a database that has lost entries uses their indexes again. */
    boolean isAt(LogEntryRow entry) {
        return entry.id().equals(applied.id());
    }

    /** Returns a lease's granted TTL, or null if this possibly stale copy lacks the lease. */
    @Nullable Long leaseTtlSeconds(long id) {
        return stateMachine.store().view().leaseTtlSeconds(id);
    }

    int leases() {
        return stateMachine.store().view().leases().size();
    }

    /**
     * Applies the entries that other instances appended, up to {@code newest}. Must be called in a
     * transaction that sees that entry.
     */
    void catchUp(LogEntryRow newest) {
        if (isAt(newest)) {
            return;
        }
        var announced = pendingAnnouncements();
        if (canCatchUpIncrementally(newest)) {
            stateMachine.publish(replay(newest), announced);
        } else {
            stateMachine.replace(load(newest));
            stateMachine.deliverAnnouncements(announced);
        }
        applied = newest;
    }

    StagedBatch plan(byte[] entry) {
        return stateMachine.plan(entry);
    }

    /** Publishes a batch that this instance has committed. */
    void publish(StagedBatch stagedBatch, LogEntryRow batch) {
        stateMachine.publish(stagedBatch);
        applied = batch;
    }

    /**
     * Returns whether the tables still hold every change since the last applied entry. Compaction
     * may have removed some.
     *
     * @throws PossibleLossException if the database has another history, whose revisions overlap
     */
    private boolean canCatchUpIncrementally(LogEntryRow newest) {
        if (applied.index() < 0 || newest.compacted() > applied.revision()) {
            return false;
        }
        boolean samePast =
                batches.findById(applied.index())
                        .filter(row -> row.id().equals(applied.id()))
                        .isPresent();
        if (!samePast && applied.index() >= batches.oldestIndex()) {
            throw PossibleLossException.lost(applied.revision());
        }
        return samePast;
    }

    /** Returns the broadcast commands since the last applied entry, or none at the initial load. */
    private List<byte[]> pendingAnnouncements() {
        return applied.index() < 0
                ? List.of()
                : announcements.after(applied.index()).stream()
                        .map(BroadcastCommandRow::command)
                        .toList();
    }

    private StagedChanges replay(LogEntryRow newest) {
        var stagedChanges = stateMachine.store().plan();
        try (var rows = revisions.between(stagedChanges.revision(), newest.revision())) {
            new RevisionReplayer(stagedChanges).replayAll(rows);
        }
        leases.changedAfter(applied.index()).forEach(row -> stagedChanges.replay(row.change()));
        administrations
                .changedAfter(applied.index())
                .ifPresent(row -> stagedChanges.replayAdminState(row.content()));
        stagedChanges.replayCompaction(newest.compacted());
        requireRevision(stagedChanges, newest);
        return stagedChanges;
    }

    private MvccStore load(LogEntryRow newest) {
        var store = base(newest.compacted());
        var stagedChanges = store.plan();
        try (var rows = revisions.between(stagedChanges.revision(), newest.revision())) {
            new RevisionReplayer(stagedChanges).replayAll(rows);
        }
        leases.changedAfter(-1).stream()
                .filter(row -> !row.revoked())
                .forEach(row -> stagedChanges.replay(row.change()));
        administrations
                .changedAfter(-1)
                .ifPresent(row -> stagedChanges.replayAdminState(row.content()));
        requireRevision(stagedChanges, newest);
        store.publish(stagedChanges);
        return store;
    }

    /**
     * Loads the store as of the compacted revision. Skips superseded rows that {@link RowSweeper}
     * has not deleted yet.
     */
    private MvccStore base(long compacted) {
        if (compacted == 0) {
            return new MvccStore();
        }
        var live = new TreeMap<byte[], KeyValue>(Arrays::compareUnsigned);
        var last = new ArrayList<KeyChange>();
        try (var rows = revisions.between(0, compacted)) {
            rows.forEach(row -> {
                var change = row.change();
                if (change.deletion()) {
                    live.remove(row.key());
                } else {
                    live.put(row.key(), change.entry());
                }
                if (row.place().revision() == compacted) {
                    last.add(change);
                }
            });
        }
        return MvccStore.startingAt(compacted, List.copyOf(live.values()), last);
    }

    private static void requireRevision(StagedChanges stagedChanges, LogEntryRow newest) {
        if (stagedChanges.revision() != newest.revision()) {
            throw new DataRetrievalFailureException(
                    "the tables end at revision %d, entry %d at %d"
                            .formatted(
                                    stagedChanges.revision(), newest.index(), newest.revision()));
        }
    }

    /** Groups rows by revision and replays the revisions in order, without gaps. */
    private static final class RevisionReplayer {

        private final StagedChanges stagedChanges;
        private final List<KeyChange> pendingChanges = new ArrayList<>(1);

        RevisionReplayer(StagedChanges stagedChanges) {
            this.stagedChanges = stagedChanges;
        }

        void replayAll(Stream<RevisionRow> rows) {
            rows.forEach(row -> {
                long gathering = stagedChanges.revision() + 1;
                if (row.place().revision() > gathering) {
                    finish();
                    require(stagedChanges.revision() + 1, row.place().revision());
                }
                pendingChanges.add(row.change());
            });
            finish();
        }

        private void finish() {
            if (!pendingChanges.isEmpty()) {
                stagedChanges.replay(List.copyOf(pendingChanges));
                pendingChanges.clear();
            }
        }

        private static void require(long expected, long found) {
            if (found != expected) {
                throw new DataRetrievalFailureException(
                        "revision %d is missing before %d".formatted(expected, found));
            }
        }
    }
}
