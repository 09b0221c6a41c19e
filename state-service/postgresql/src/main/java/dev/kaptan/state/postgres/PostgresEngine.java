package dev.kaptan.state.postgres;

import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.store.StoreStateMachine;

import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.io.IOException;
import java.sql.SQLException;

/**
 * The storage engine that keeps its data in a PostgreSQL schema, which any number of instances can
 * share. It stores nothing on the local host.
 */
public record PostgresEngine(PostgresSettings settings) implements StorageEngine {

    /**
     * Connects and loads the store. Throws {@link DatabaseException} if the database is unusable.
     */
    @Override
    public RunningEngine start(StoreStateMachine stateMachine) throws IOException {
        var database = open();
        try {
            var log = new PostgresLog(database, stateMachine);
            return new RunningEngine(log, log.leases(), log::close);
        } catch (SQLException | DataAccessException | TransactionException e) {
            database.close();
            throw new DatabaseException(e);
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private PostgresDatabase open() throws DatabaseException {
        try {
            return new PostgresDatabase(settings);
        } catch (RuntimeException e) {
            // Wrap any exception: the pool, Flyway and Spring Data each throw their own types.
            throw new DatabaseException(e);
        }
    }
}
