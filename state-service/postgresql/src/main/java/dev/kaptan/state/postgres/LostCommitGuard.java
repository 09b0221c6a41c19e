package dev.kaptan.state.postgres;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import java.sql.Connection;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Keeps revisions from being used twice. A failover or a restore may lose commits that only clients
 * remember, so it is followed by an entry that raises the revision and compacts all earlier ones.
 * Every watch then ends, and its client lists again. A restart of the same server changes nothing.
 */
final class LostCommitGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LostCommitGuard.class);

    /** The name of a WAL file begins with the timeline, which each promotion raises. */
    private static final String TIMELINE =
            "SELECT system_identifier || '/' || left(pg_walfile_name(pg_current_wal_lsn()), 8) FROM"
                    + " pg_control_system()";

    /** One run of a primary, with one copy of the tables. */
    private record Server(OffsetDateTime started, String lineage) {}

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
        ConnectionCallback<Server> identification = this::identify;
        var server = Objects.requireNonNull(database.jdbc().execute(identification));
        database.write(() -> {
            head.lock();
            var recorded = clusters.read().lineage();
            var newest = batches.newest();
            if ((recorded != null && !recorded.equals(server.lineage()))
                    || (lostRevision > 0 && newest.compacted() <= lostRevision)) {
                raiseRevision(newest, lostRevision);
            }
            clusters.recordServer(server.started(), server.lineage());
            return true;
        });
    }

    /**
     * Uses one connection, because others may lead to another server. The row lock fails on a
     * standby, so that the pool replaces the connection.
     */
    private Server identify(Connection connection) {
        var session = JdbcClient.create(new SingleConnectionDataSource(connection, true));
        var started =
                session.sql(
                                "SELECT pg_postmaster_start_time() FROM %s FOR KEY SHARE"
                                        .formatted(database.table("cluster")))
                        .query(OffsetDateTime.class)
                        .single();
        var table =
                session.sql("SELECT ?::regclass::oid")
                        .param(database.table("cluster"))
                        .query(Long.class)
                        .single();
        try {
            return new Server(
                    started, session.sql(TIMELINE).query(String.class).single() + "/" + table);
        } catch (DataAccessException e) {
            LOG.debug(
                    "the server does not tell its timeline, so each restart counts as a failover",
                    e);
            return new Server(started, started + "/" + table);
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
