package dev.kaptan.state.postgres;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

import java.time.OffsetDateTime;
import java.util.function.Supplier;

/**
 * Keeps revisions from being used twice. A failover or a restore may lose commits that only clients
 * remember, so it is followed by an entry that raises the revision and compacts all earlier ones.
 * Every watch then ends, and its client lists again. A restart of the same server changes nothing.
 */
final class LostCommitGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LostCommitGuard.class);

    /** The name of a WAL file begins with the timeline, which each promotion raises. */
    private static final String LINEAGE =
            """
            SELECT concat_ws('/', system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8), ?::regclass::oid)
            FROM pg_control_system()
            """;

    private final PostgresDatabase database;
    private final LogHead head;
    private final JdbcClient jdbc;
    private final ClusterRepository clusters;
    private final LogEntryRepository batches;

    LostCommitGuard(PostgresDatabase database) {
        this.database = database;
        this.head = new LogHead(database);
        this.jdbc = JdbcClient.create(database.jdbc());
        this.clusters = database.repository(ClusterRepository.class);
        this.batches = database.repository(LogEntryRepository.class);
    }

    /** Runs a transaction, again if the database had to be checked first. */
    <T> T guarded(Supplier<T> transaction) {
        try {
            return transaction.get();
        } catch (PossibleLossException suspicion) {
            check(suspicion.lostRevision());
            return transaction.get();
        }
    }

    private void check(long lostRevision) {
        var started =
                jdbc.sql("SELECT pg_postmaster_start_time()").query(OffsetDateTime.class).single();
        var lineage = lineage(started);
        database.write(() -> {
            head.lock();
            var recorded = clusters.read().lineage();
            var newest = batches.newest();
            if ((recorded != null && !recorded.equals(lineage))
                    || (lostRevision > 0 && newest.compacted() <= lostRevision)) {
                raiseRevision(newest, lostRevision);
            }
            clusters.recordServer(started, lineage);
            return true;
        });
    }

    /** If a service does not reveal the timeline, every start of a server counts as a failover. */
    private String lineage(OffsetDateTime started) {
        var table = database.table("cluster");
        try {
            return jdbc.sql(LINEAGE).param(table).query(String.class).single();
        } catch (DataAccessException e) {
            LOG.debug("the server does not tell its timeline", e);
            return started
                    + "/"
                    + jdbc.sql("SELECT ?::regclass::oid").param(table).query(Long.class).single();
        }
    }

    /**
     * The new revision is the time in microseconds, which no lost revision can have reached. A
     * fixed step would be repeated if the next failover lost this entry too.
     */
    private void raiseRevision(LogEntryRow newest, long lostRevision) {
        long now =
                jdbc.sql("SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint")
                        .query(Long.class)
                        .single();
        long revision = Math.max(now, Math.max(newest.revision(), lostRevision) + 1);
        batches.addCompactedAt(newest.index() + 1, revision);
        LOG.warn(
                "the database has failed over or was restored, and may have lost writes after"
                    + " revision {}: continuing at revision {}, and all clients must list again",
                newest.revision(),
                revision);
    }
}
