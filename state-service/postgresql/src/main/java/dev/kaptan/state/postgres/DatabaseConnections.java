package dev.kaptan.state.postgres;

import org.postgresql.PGConnection;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

/**
 * Connections to the primary, whose waits end at about the request timeout. Their users must leave
 * no state in a session, unless it is {@link #isDirect direct}.
 */
interface DatabaseConnections extends AutoCloseable {
    DataSource pool();

    @Override
    void close();

    /**
     * Returns whether a connection has a server process to itself. A pooler tells its clients a
     * process ID of its own, because it must route their requests to cancel.
     */
    static boolean isDirect(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("SELECT pg_backend_pid()")) {
            return row.next()
                    && connection.isWrapperFor(PGConnection.class)
                    && connection.unwrap(PGConnection.class).getBackendPID() == row.getInt(1);
        }
    }
}
