package dev.kaptan.state.postgres;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.LogStatus;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps this state-service instance registered in PostgreSQL. Reads other instances' writes on
 * every notification and heartbeat, and reconnects when the connection breaks.
 */
final class InstanceSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceSession.class);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final PostgresDatabase database;
    private final LongSupplier appliedIndex;
    private final BooleanSupplier tryCatchUp;
    private final long clusterId;
    private final LogStatus.Member self;
    private final InstanceRegistration registration;
    private volatile PostgresClusterStatus instances;
    private volatile boolean closed;
    private @Nullable Thread thread;

    /**
     * Creates a session.
     *
     * @param tryCatchUp applies other instances' writes; returns false if it could not start
     *     promptly
     */
    InstanceSession(
            PostgresDatabase database, LongSupplier appliedIndex, BooleanSupplier tryCatchUp) {
        this.database = database;
        this.appliedIndex = appliedIndex;
        this.tryCatchUp = tryCatchUp;
        this.clusterId = database.repository(ClusterRepository.class).read().id();
        var name = database.settings().name();
        var row =
                new MemberRow(
                        NameHash.of(clusterId + "/" + name), name, database.settings().address());
        this.self = row.member();
        this.registration = new InstanceRegistration(database, row);
        this.instances = new PostgresClusterStatus(0, 0, List.of(self));
    }

    /** Blocks until this instance is registered as a member. */
    void join() throws DuplicateInstanceNameException {
        // A lost predecessor holds the name until it counts as silent.
        var deadline =
                Deadline.in(
                        database.settings()
                                .pollInterval()
                                .multipliedBy(InstanceRegistration.MAX_MISSED_HEARTBEATS + 1));
        while (thread == null) {
            try {
                instances = registration.heartbeat(true);
                thread = Thread.ofVirtual().name("state-session").start(this::run);
            } catch (DuplicateInstanceNameException e) {
                if (deadline.isExpired()) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    LogStatus status() {
        var seen = instances;
        return new LogStatus(
                clusterId,
                self,
                seen.leader(),
                seen.term(),
                appliedIndex.getAsLong(),
                seen.members());
    }

    long term() {
        return instances.term();
    }

    @Override
    public void close() {
        closed = true;
        var running = thread;
        if (running != null) {
            try {
                running.join(Duration.ofSeconds(2));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run() {
        while (!closed) {
            try (var notifications = new AppendNotifications(database)) {
                followLog(notifications);
                registration.leave();
            } catch (DataAccessException
                    | TransactionException
                    | SQLException
                    | DuplicateInstanceNameException e) {
                if (instances.leader() != 0 && !closed) {
                    LOG.warn("lost the database connection: {}", e.getMessage());
                }
                instances = instances.withoutLeader();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /**
     * Sends heartbeats and applies other instances' writes until this session is closed or the
     * connection breaks.
     */
    private void followLog(AppendNotifications notifications)
            throws SQLException, DuplicateInstanceNameException {
        long interval = database.settings().pollInterval().toNanos();
        long nextBeat = System.nanoTime();
        boolean behind = true;
        while (!closed) {
            if (System.nanoTime() - nextBeat >= 0) {
                notifications.ping();
                heartbeat();
                nextBeat = System.nanoTime() + interval;
                behind = true;
            }
            behind = behind && !tryCatchUp.getAsBoolean();
            var wait = Duration.ofNanos(behind ? 0 : Math.max(0, nextBeat - System.nanoTime()));
            behind |= notifications.await(appliedIndex, instances.members().size() == 1, wait);
        }
    }

    private void heartbeat() throws DuplicateInstanceNameException {
        boolean wasLost = instances.leader() == 0;
        instances = registration.heartbeat(wasLost);
        if (wasLost) {
            LOG.info("reconnected to the database");
        }
    }
}
