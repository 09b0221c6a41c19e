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
    private static final int MAX_MISSED_HEARTBEATS = 5;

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
        jdbc.sql("SET synchronous_commit = off").update();
    }

    /** Claims this instance's name. Returns false if another session holds it. */
    boolean claimName() {
        return tryLock("member/" + database.settings().name());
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
        if (!isLeader && tryLock("leader")) {
            becomeLeader();
        }
        if (isLeader) {
            removeStaleMembers();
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

    private void removeStaleMembers() {
        var limit = database.settings().pollInterval().multipliedBy(MAX_MISSED_HEARTBEATS);
        jdbc.sql("DELETE FROM member WHERE seen < now() - ? * interval '1 millisecond'")
                .param(limit.toMillis())
                .update();
    }

    private boolean tryLock(String name) {
        return jdbc.sql("SELECT pg_try_advisory_lock(?)")
                .param(database.advisoryLockId(name))
                .query(Boolean.class)
                .single();
    }
}
