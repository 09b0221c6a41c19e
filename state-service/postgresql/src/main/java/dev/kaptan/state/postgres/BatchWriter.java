package dev.kaptan.state.postgres;

import dev.kaptan.state.mvcc.KeyEvent;
import dev.kaptan.state.mvcc.StagedChanges;
import dev.kaptan.state.mvcc.StagedChanges.LeaseChange;
import dev.kaptan.state.store.StagedBatch;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCallback;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * Executes the SQL that appends a batch. The statements are handwritten to minimize round trips,
 * each of which delays all writers.
 */
final class BatchWriter {

    private static final String WRITE =
            """
            WITH b AS (INSERT INTO %s VALUES (?, ?, ?, ?)),
                 r AS (INSERT INTO %s SELECT * FROM unnest(
                     ?::bigint[], ?::int[], ?::bytea[], ?::bytea[], ?::bigint[], ?::bigint[],
                     ?::bigint[], ?::boolean[], ?::bigint[]))
            SELECT pg_notify(?, ?)
            """;

    private final JdbcTemplate jdbc;
    private final LeaseRepository leases;
    private final AdminStateRepository administrations;
    private final BroadcastCommandRepository announcements;
    private final String channel;
    private final String sql;

    BatchWriter(PostgresDatabase database) {
        this.jdbc = database.jdbc();
        this.leases = database.repository(LeaseRepository.class);
        this.administrations = database.repository(AdminStateRepository.class);
        this.announcements = database.repository(BroadcastCommandRepository.class);
        this.channel = database.channel();
        this.sql = WRITE.formatted(database.table("batch"), database.table("revision"));
    }

    void write(LogEntryRow batch, StagedBatch stagedBatch) {
        var stagedChanges = stagedBatch.stagedChanges();
        PreparedStatementCallback<Boolean> callback =
                statement -> {
                    fill(statement, batch, stagedChanges.events());
                    return statement.execute();
                };
        jdbc.execute(sql, callback);
        writeLeases(batch, stagedChanges);
        byte[] administration = stagedChanges.changedAdminState();
        if (administration != null) {
            administrations.put(batch.index(), administration);
        }
        int ordinal = 0;
        for (var command : stagedBatch.announcements()) {
            announcements.add(batch.index(), ordinal++, command);
        }
    }

    private void writeLeases(LogEntryRow batch, StagedChanges stagedChanges) {
        for (var change : stagedChanges.leaseChanges()) {
            switch (change) {
                case LeaseChange.Granted(long id, long ttl) -> leases.grant(id, ttl, batch.index());
                case LeaseChange.Revoked(long id) -> leases.revoke(id, batch.index());
            }
        }
    }

    private void fill(
            PreparedStatement statement, LogEntryRow batch, List<List<KeyEvent>> revisions)
            throws SQLException {
        statement.setLong(1, batch.index());
        statement.setObject(2, batch.id());
        statement.setLong(3, batch.revision());
        statement.setLong(4, batch.compacted());
        new ColumnArrays(revisions).setInto(statement, 5);
        statement.setString(14, channel);
        statement.setString(15, "" + batch.index());
    }

    /** The rows of several revisions, transposed into one array per column. */
    private static final class ColumnArrays {

        private final Long[] revisions;
        private final Integer[] ordinals;
        private final byte[][] keys;
        private final byte[][] values;
        private final Long[] createRevisions;
        private final Long[] versions;
        private final Long[] leases;
        private final Boolean[] deletions;
        private final Long[] superseded;

        ColumnArrays(List<List<KeyEvent>> events) {
            int rows = events.stream().mapToInt(List::size).sum();
            revisions = new Long[rows];
            ordinals = new Integer[rows];
            keys = new byte[rows][];
            values = new byte[rows][];
            createRevisions = new Long[rows];
            versions = new Long[rows];
            leases = new Long[rows];
            deletions = new Boolean[rows];
            superseded = new Long[rows];
            int row = 0;
            for (var revision : events) {
                for (int ordinal = 0; ordinal < revision.size(); ordinal++) {
                    set(row++, ordinal, revision.get(ordinal));
                }
            }
        }

        private void set(int row, int ordinal, KeyEvent event) {
            var entry = event.entry();
            var previous = event.previous();
            revisions[row] = entry.modRevision();
            ordinals[row] = ordinal;
            keys[row] = entry.key();
            values[row] = entry.value();
            createRevisions[row] = entry.createRevision();
            versions[row] = entry.version();
            leases[row] = entry.lease();
            deletions[row] = event instanceof KeyEvent.Delete;
            superseded[row] = previous == null ? 0 : previous.modRevision();
        }

        void setInto(PreparedStatement statement, int first) throws SQLException {
            Connection connection = statement.getConnection();
            int column = first;
            statement.setArray(column++, connection.createArrayOf("int8", revisions));
            statement.setArray(column++, connection.createArrayOf("int4", ordinals));
            statement.setArray(column++, connection.createArrayOf("bytea", keys));
            statement.setArray(column++, connection.createArrayOf("bytea", values));
            statement.setArray(column++, connection.createArrayOf("int8", createRevisions));
            statement.setArray(column++, connection.createArrayOf("int8", versions));
            statement.setArray(column++, connection.createArrayOf("int8", leases));
            statement.setArray(column++, connection.createArrayOf("bool", deletions));
            statement.setArray(column, connection.createArrayOf("int8", superseded));
        }
    }
}
