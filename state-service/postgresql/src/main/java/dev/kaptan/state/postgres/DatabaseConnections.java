package dev.kaptan.state.postgres;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

/** Connections that use the instance's schema, and whose waits end at about the request timeout. */
interface DatabaseConnections extends AutoCloseable {

    /** Returns the source of connections for one statement or transaction. */
    DataSource pool();

    /**
     * Opens a connection for session-scoped state: locks, LISTEN and heartbeats. Closing it ends
     * that state.
     */
    Connection openSession() throws SQLException;

    @Override
    void close();
}
