package dev.kaptan.state.postgres;

import dev.kaptan.state.log.LogStatus;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Keeps this state-service instance registered in PostgreSQL. Reads other instances' writes on
 * every {@code NOTIFY} and heartbeat, and reconnects when the connection breaks.
 */
final class InstanceSession implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceSession.class);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final PostgresDatabase database;
    private final BooleanSupplier tryCatchUp;
    private final long clusterId;
    private final LogStatus.Member self;
    private volatile PostgresClusterStatus instances;
    private volatile boolean closed;
    private @Nullable Thread thread;

    /**
     * Creates a session.
     *
     * @param tryCatchUp applies other instances' writes; returns false if it could not start
     *     promptly
     */
    InstanceSession(PostgresDatabase database, BooleanSupplier tryCatchUp) {
        this.database = database;
        this.tryCatchUp = tryCatchUp;
        this.clusterId = database.repository(ClusterRepository.class).read().id();
        var name = database.settings().name();
        this.self =
                new MemberRow(
                                NameHash.of(clusterId + "/" + name),
                                name,
                                database.settings().address())
                        .member();
        this.instances = new PostgresClusterStatus(0, 0, List.of(self));
    }

    /** Blocks until this instance is registered as a member. */
    void join() throws SQLException, DuplicateInstanceNameException {
        var instanceRegistration = new InstanceRegistration(database, self);
        try {
            // The session of a lost predecessor holds the name until it counts as silent.
            long timeoutMillis =
                    database.settings().pollInterval().toMillis()
                            * (InstanceRegistration.MAX_MISSED_HEARTBEATS + 1);
            for (long wait = timeoutMillis;
                    !instanceRegistration.claimName();
                    wait -= PAUSE.toMillis()) {
                if (wait <= 0) {
                    throw new DuplicateInstanceNameException(database.settings().name());
                }
                pause();
            }
            activate(instanceRegistration);
        } catch (RuntimeException | DuplicateInstanceNameException e) {
            instanceRegistration.close();
            throw e;
        }
        thread = Thread.ofVirtual().name("state-session").start(() -> run(instanceRegistration));
    }

    LogStatus status(long appliedIndex) {
        var seen = instances;
        return new LogStatus(
                clusterId, self, seen.leader(), seen.term(), appliedIndex, seen.members());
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

    private void activate(InstanceRegistration instanceRegistration) {
        instanceRegistration.listen();
        instances = instanceRegistration.heartbeat();
    }

    private void run(InstanceRegistration first) {
        @Nullable InstanceRegistration current = first;
        while (!closed) {
            try (var registration = current == null ? reconnect() : current) {
                followLog(registration);
                registration.leave();
            } catch (DataAccessException | TransactionException | SQLException e) {
                onConnectionLost(e);
                pause();
            }
            current = null;
        }
    }

    private InstanceRegistration reconnect() throws SQLException {
        var instanceRegistration = new InstanceRegistration(database, self);
        try {
            if (!instanceRegistration.claimName()) {
                throw new SQLException(
                        "another instance uses the name " + database.settings().name());
            }
            activate(instanceRegistration);
        } catch (DataAccessException | TransactionException | SQLException e) {
            instanceRegistration.close();
            throw e;
        }
        LOG.info("reconnected to the database");
        return instanceRegistration;
    }

    /**
     * Sends heartbeats and applies other instances' writes until this session is closed or the
     * connection breaks.
     */
    private void followLog(InstanceRegistration instanceRegistration) throws SQLException {
        long interval = database.settings().pollInterval().toNanos();
        long nextBeat = System.nanoTime() + interval;
        boolean behind = true;
        while (!closed) {
            long wait = behind ? 0 : Math.max(0, nextBeat - System.nanoTime());
            behind |= instanceRegistration.awaitNotification(Duration.ofNanos(wait));
            if (System.nanoTime() - nextBeat >= 0) {
                instances = instanceRegistration.heartbeat();
                nextBeat = System.nanoTime() + interval;
                behind = true;
            }
            behind = behind && !tryCatchUp.getAsBoolean();
        }
    }

    private void onConnectionLost(Exception failure) {
        if (instances.leader() != 0 && !closed) {
            LOG.warn("lost the database connection: {}", failure.getMessage());
        }
        instances = instances.withoutLeader();
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
