package dev.kaptan.state.postgres;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Waits for the appends of other instances. It listens on a session of its own. Behind a pooler,
 * where LISTEN would reach other clients, it asks the caller to poll.
 */
final class AppendNotifications implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AppendNotifications.class);
    private static final Duration POLL_BEHIND_POOLER = Duration.ofMillis(20);

    private final String channel;

    /** Null behind a pooler. */
    private @Nullable Connection session;

    AppendNotifications(PostgresDatabase database) throws SQLException {
        channel = database.channel();
        var connection = database.connection();
        try {
            if (DatabaseConnections.isDirect(connection)) {
                execute(connection, "LISTEN \"%s\"".formatted(channel));
                session = connection;
            }
        } finally {
            if (session == null) {
                connection.close();
            }
        }
    }

    /**
     * Returns whether there may be an entry after an index, waiting up to the given time for one.
     *
     * @param alone whether no other instance is known
     */
    boolean await(LongSupplier appliedIndex, boolean alone, Duration atMost) throws SQLException {
        if (session == null) {
            LockSupport.parkNanos(
                    alone
                            ? atMost.toNanos()
                            : Math.min(atMost.toNanos(), POLL_BEHIND_POOLER.toNanos()));
            return !alone;
        }
        // A timeout of 0 would wait indefinitely.
        int millis = Math.max(1, Math.toIntExact(atMost.toMillis()));
        var received = session.unwrap(PGConnection.class).getNotifications(millis);
        return received != null
                && Stream.of(received)
                        .filter(each -> each.getName().equals(channel))
                        .anyMatch(each ->
                                Long.parseLong(each.getParameter()) > appliedIndex.getAsLong());
    }

    /** Fails if the session is broken, which waiting alone does not show. */
    void ping() throws SQLException {
        if (session != null) {
            execute(session, "");
        }
    }

    @Override
    public void close() {
        if (session != null) {
            try (var connection = session) {
                execute(connection, "UNLISTEN \"%s\"".formatted(channel));
            } catch (SQLException e) {
                LOG.debug("failed to close a broken connection", e);
            }
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
