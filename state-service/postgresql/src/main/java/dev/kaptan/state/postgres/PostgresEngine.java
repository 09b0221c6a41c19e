package dev.kaptan.state.postgres;

import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.store.StoreStateMachine;

import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

/**
 * The storage engine that keeps its data in a PostgreSQL schema, which any number of instances can
 * share. It stores nothing on the local host.
 *
 * @param borrowed provides the connections; null to connect as the settings say
 */
public record PostgresEngine(PostgresSettings settings, @Nullable DataSource borrowed)
        implements StorageEngine {

    public PostgresEngine(PostgresSettings settings) {
        this(settings, null);
    }

    /**
     * Returns the engine for the database of an application, as one of any number of instances.
     *
     * @throws IllegalArgumentException if the schema's name is invalid
     */
    public static PostgresEngine of(DataSource database, String schema) {
        if (!schema.matches(PostgresProperties.SCHEMA)) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid schema; use at most 48 lowercase letters, digits and '_'"
                            .formatted(schema));
        }
        return new PostgresEngine(
                new PostgresSettings(
                        "",
                        "",
                        "",
                        schema,
                        "embedded-" + UUID.randomUUID(),
                        "",
                        Duration.ofSeconds(7),
                        Duration.ofSeconds(1)),
                database);
    }

    /**
     * Connects and loads the store. Throws {@link DatabaseException} if the database is unusable.
     */
    @Override
    public RunningEngine start(StoreStateMachine stateMachine) throws IOException {
        var database = open();
        try {
            var log = new PostgresLog(database, stateMachine);
            return new RunningEngine(log, log.leases(), log::close);
        } catch (DataAccessException | TransactionException e) {
            database.close();
            throw new DatabaseException(e);
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private PostgresDatabase open() throws DatabaseException {
        try {
            return new PostgresDatabase(
                    settings,
                    borrowed == null
                            ? new OwnConnections(settings)
                            : new BorrowedConnections(borrowed, settings));
        } catch (SQLException | RuntimeException e) {
            // Wrap any exception: the pool and Spring Data each throw their own types.
            throw new DatabaseException(e);
        }
    }
}
