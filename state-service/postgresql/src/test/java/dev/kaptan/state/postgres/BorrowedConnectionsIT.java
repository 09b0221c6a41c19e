package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.zaxxer.hikari.HikariDataSource;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import java.sql.Connection;
import java.sql.SQLException;

class BorrowedConnectionsIT {

    private static final String SESSION =
            """
            SELECT concat_ws(' ', current_setting('search_path'), current_setting('statement_timeout'),
                current_setting('synchronous_commit'), (SELECT count(*) FROM pg_listening_channels()),
                (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()))
            """;

    private static JdbcClient jdbc(Connection connection) {
        return JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }

    private static HikariDataSource pool(int size) {
        assumeThat(PostgresServer.unavailableReason()).isNull();
        var pool = new HikariDataSource();
        pool.setJdbcUrl(settings().url());
        pool.setUsername(settings().username());
        pool.setPassword(settings().password());
        pool.setMaximumPoolSize(size);
        pool.setConnectionInitSql("SET search_path = shop; SET synchronous_commit = off");
        return pool;
    }

    private static PostgresSettings settings() {
        return PostgresServer.shared().settings("ours", "one");
    }

    private static void assertAllAreAsTheyWere(HikariDataSource pool) throws SQLException {
        Polling.await("the connections")
                .until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
        for (int i = 0; i < pool.getMaximumPoolSize(); i++) {
            assertThat(jdbc(pool.getConnection()).sql(SESSION).query(String.class).single())
                    .isEqualTo("shop 0 off 0 0");
        }
    }

    @Test
    void connectionsServeWhileThePoolIsExhaustedAndReturnAsTheyWere() throws SQLException {
        try (var pool = pool(4)) {
            try (var borrowed = new BorrowedConnections(pool, settings());
                    var _ = pool.getConnection();
                    var session = borrowed.getConnection()) {
                session.setAutoCommit(false);
                assertThatThrownBy(
                        () -> jdbc(session).sql("a transaction that has failed").update());

                var queries = JdbcClient.create(borrowed);
                for (int i = 0; i < 5; i++) {
                    assertThatThrownBy(() ->
                            queries.sql("SELECT pg_terminate_backend(pg_backend_pid())")
                                    .query()
                                    .singleValue());
                    try (var rows = queries.sql(SESSION).query(String.class).stream()) {
                        assertThat(rows).containsExactly("shop 0 off 0 0");
                    }
                }
            }
            assertAllAreAsTheyWere(pool);
        }
    }

    @Test
    void aStoreLeavesNothingInTheSessionsThatItHasUsed() throws Exception {
        try (var pool = pool(4)) {
            try (var instance =
                    TestStoreInstance.start(
                            new PostgresEngine(settings(), pool),
                            new TestStoreInstance.RecordingListener())) {
                instance.put("k", "1");
                assertThat(instance.keys()).containsExactly("k");
            }
            assertAllAreAsTheyWere(pool);
        }
    }

    @Test
    @Tag("nightly")
    void aPoolThatWouldHaveNoConnectionLeftIsRefused() throws SQLException {
        try (var pool = pool(3)) {
            assertThatThrownBy(() -> new BorrowedConnections(pool, settings()))
                    .hasMessage(
                            "the pool has 3 connections, and needs at least 4: Kaptan keeps 3 of"
                                    + " them");
            assertAllAreAsTheyWere(pool);
        }
    }
}
