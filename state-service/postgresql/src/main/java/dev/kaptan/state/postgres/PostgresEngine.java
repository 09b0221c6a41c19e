package dev.kaptan.state.postgres;

import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.store.StoreStateMachine;

import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.io.IOException;
import java.sql.SQLException;

/**
 * The storage engine for one of any number of instances on a PostgreSQL schema. It stores nothing
 * on the local host.
 */
public record PostgresEngine(PostgresSettings settings) implements StorageEngine {

    /** Throws {@link DatabaseException} if the database is unusable. */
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
            // The pool, the migration and the repositories each throw their own exception types.
            throw new DatabaseException(e);
        }
    }
}
