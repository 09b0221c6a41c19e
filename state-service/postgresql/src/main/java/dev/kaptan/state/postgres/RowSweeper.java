package dev.kaptan.state.postgres;

/**
 * Deletes rows that are no longer needed: compacted versions, old entries and revoked leases. Works
 * in small transactions, so it blocks no writer and can be interrupted.
 */
final class RowSweeper {

    /** The number of rows whose predecessors are deleted in one transaction. */
    private static final int ROWS_PER_STEP = 2_000;

    /** The number of log entries kept. An instance that lags further reloads the whole store. */
    private static final int KEPT_ENTRIES = 10_000;

    private final PostgresDatabase database;
    private final ClusterRepository clusters;
    private final LogEntryRepository batches;
    private final RevisionRepository revisions;
    private final LeaseRepository leases;
    private final BroadcastCommandRepository announcements;

    RowSweeper(PostgresDatabase database) {
        this.database = database;
        this.clusters = database.repository(ClusterRepository.class);
        this.batches = database.repository(LogEntryRepository.class);
        this.revisions = database.repository(RevisionRepository.class);
        this.leases = database.repository(LeaseRepository.class);
        this.announcements = database.repository(BroadcastCommandRepository.class);
    }

    /** Deletes obsolete rows. If a database exception is thrown, earlier steps stay committed. */
    void sweep() {
        var newest = batches.newest();
        for (long swept = clusters.read().swept(); swept < newest.compacted(); ) {
            long from = swept;
            // Counts rows, because the revisions have a large gap after a failover.
            var last = revisions.revisionAfter(from, ROWS_PER_STEP);
            long to = last == null ? newest.compacted() : Math.min(last, newest.compacted());
            database.write(() -> step(from, to));
            swept = to;
        }
        long oldest = newest.index() - KEPT_ENTRIES;
        if (oldest > 0) {
            batches.trim(oldest);
            leases.trim(oldest);
            announcements.trim(oldest);
        }
    }

    private int step(long from, long to) {
        int rows = revisions.deleteSuperseded(from, to) + revisions.deleteTombstones(from, to);
        clusters.sweptTo(to);
        return rows;
    }
}
