package dev.kaptan.state.postgres;

import org.springframework.jdbc.core.PreparedStatementCallback;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Objects;
import java.util.UUID;

/**
 * Reads the newest log entry. Both methods throw {@link PossibleLossException} on a standby, and on
 * a server that {@link LostCommitGuard} has not checked.
 */
final class LogHead {
    private final PostgresDatabase database;
    private final String query;
    private final String lock;
    private final String beginLockAndQuery;

    LogHead(PostgresDatabase database) {
        this.database = database;
        query =
                """
                SELECT index, id, revision, compacted, NOT pg_is_in_recovery() AND EXISTS (SELECT FROM %s
                    WHERE server_started = pg_postmaster_start_time() AND table_oid = tableoid)
                FROM %s ORDER BY index DESC LIMIT 1
                """
                        .formatted(database.table("cluster"), database.table("batch"));
        lock = "SELECT pg_advisory_xact_lock(%d)".formatted(database.advisoryLockId("append"));
        // A single statement would not see rows that were committed while it waited for the lock.
        beginLockAndQuery = String.join(";", database.beginWrite(), lock, query);
    }

    LogEntryRow read() {
        return resultOf(query, 0);
    }

    /** Begins a write, takes the append lock and reads, all in one round trip. */
    LogEntryRow beginLockAndRead() {
        return resultOf(beginLockAndQuery, 3);
    }

    /** Takes the append lock for the rest of the transaction. */
    void lock() {
        database.jdbc().execute(lock);
    }

    private LogEntryRow resultOf(String sql, int earlierStatements) {
        PreparedStatementCallback<LogEntryRow> callback =
                statement -> {
                    statement.execute();
                    for (int i = 0; i < earlierStatements; i++) {
                        statement.getMoreResults();
                    }
                    return entry(statement);
                };
        return Objects.requireNonNull(database.jdbc().execute(sql, callback));
    }

    private static LogEntryRow entry(PreparedStatement statement) throws SQLException {
        try (var row = statement.getResultSet()) {
            row.next();
            if (!row.getBoolean(5)) {
                throw PossibleLossException.otherServer();
            }
            return new LogEntryRow(
                    row.getLong(1), row.getObject(2, UUID.class), row.getLong(3), row.getLong(4));
        }
    }
}
