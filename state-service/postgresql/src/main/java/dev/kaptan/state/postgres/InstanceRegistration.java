package dev.kaptan.state.postgres;

import dev.kaptan.state.log.LogStatus;

import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * An instance's registration, tied to one database connection: the lock on its name, its LISTEN
 * subscription, its heartbeat and possibly the leader lock. The database releases the locks when
 * the connection ends for any reason.
 */
final class InstanceRegistration implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceRegistration.class);

    /** An instance is considered gone after this many intervals without a heartbeat. */
    static final int MAX_MISSED_HEARTBEATS = 5;

    /** The halves of a lock's ID are in two columns. A role may end only its own sessions. */
    private static final String END_SESSION_WITH_LOCK =
            """
            SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
            WHERE locktype = 'advisory' AND (classid::bigint << 32 | objid::bigint) = ?
                AND datname = current_database() AND usename = session_user
                AND pid <> pg_backend_pid()
            """;

    private final Connection connection;
    private final JdbcClient jdbc;
    private final PostgresDatabase database;
    private final ClusterRepository clusters;
    private final MemberRepository members;
    private final LeaseRepository leases;
    private final LogStatus.Member self;
    private boolean isLeader;

    InstanceRegistration(PostgresDatabase database, LogStatus.Member self) throws SQLException {
        this.database = database;
        this.clusters = database.repository(ClusterRepository.class);
        this.members = database.repository(MemberRepository.class);
        this.leases = database.repository(LeaseRepository.class);
        this.self = self;
        this.connection = database.openSession();
        this.jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
        // Commit heartbeats asynchronously. If a crash loses one, the next one replaces it.
        try {
            jdbc.sql("SET synchronous_commit = off").update();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Claims this instance's name. Returns false if another session holds it. */
    boolean claimName() {
        fenceSilentInstances();
        return tryLock(nameLock(database.settings().name()));
    }

    private static String nameLock(String name) {
        return "member/" + name;
    }

    void listen() {
        jdbc.sql("LISTEN \"" + database.channel() + "\"").update();
    }

    /** Waits up to the given time for a notification, and returns whether one arrived. */
    boolean awaitNotification(Duration atMost) throws SQLException {
        // A timeout of 0 would wait indefinitely.
        int millis = Math.max(1, Math.toIntExact(atMost.toMillis()));
        PGNotification[] notifications =
                connection.unwrap(PGConnection.class).getNotifications(millis);
        return notifications != null && notifications.length > 0;
    }

    PostgresClusterStatus heartbeat() {
        jdbc.sql(
                        """
                        INSERT INTO member (id, name, address) VALUES (?, ?, ?)
                        ON CONFLICT (id) DO UPDATE
                        SET name = excluded.name, address = excluded.address, seen = now()
                        """)
                .params(self.id(), database.settings().name(), database.settings().address())
                .update();
        fenceSilentInstances();
        if (!isLeader && tryLock("leader")) {
            becomeLeader();
        }
        var cluster = clusters.read();
        return new PostgresClusterStatus(
                cluster.term(),
                cluster.leader(),
                members.all().stream().map(MemberRow::member).toList());
    }

    /** Deregisters this instance so that the others need not wait for a timeout. */
    void leave() {
        jdbc.sql("DELETE FROM member WHERE id = ?").param(self.id()).update();
        jdbc.sql("UPDATE cluster SET leader = 0 WHERE leader = ?").param(self.id()).update();
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.debug("failed to close a broken connection", e);
        }
    }

    /**
     * Becomes the leader and renews all leases, because a database crash may have lost earlier
     * renewals.
     */
    private void becomeLeader() {
        isLeader = true;
        database.write(() -> {
            clusters.becomeLeader(self.id());
            return leases.renewAll();
        });
        LOG.info("became leader of the instances on schema {}", database.settings().schema());
    }

    /**
     * Ends the sessions of instances without a heartbeat. The database would keep that of a lost
     * host, with its locks, until TCP gives up after two hours.
     */
    private void fenceSilentInstances() {
        var silent = " FROM member WHERE seen < now() - ? * interval '1 millisecond'";
        long limit =
                database.settings().pollInterval().multipliedBy(MAX_MISSED_HEARTBEATS).toMillis();
        for (var name : jdbc.sql("SELECT name" + silent).param(limit).query(String.class).list()) {
            LOG.warn("the instance {} has fallen silent: ending its session", name);
            jdbc.sql(END_SESSION_WITH_LOCK)
                    .param(database.advisoryLockId(nameLock(name)))
                    .query()
                    .listOfRows();
            jdbc.sql("DELETE" + silent + " AND name = ?").params(limit, name).update();
        }
    }

    private boolean tryLock(String name) {
        return jdbc.sql("SELECT pg_try_advisory_lock(?)")
                .param(database.advisoryLockId(name))
                .query(Boolean.class)
                .single();
    }
}
