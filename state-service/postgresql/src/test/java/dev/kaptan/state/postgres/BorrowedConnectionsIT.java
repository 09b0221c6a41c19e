package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.zaxxer.hikari.HikariDataSource;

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

    @Test
    void aConnectionReturnsToTheApplicationAsItWas() throws SQLException {
        assumeThat(PostgresServer.unavailableReason()).isNull();
        var settings = PostgresServer.shared().settings("ours", "one");
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(settings.url());
            pool.setUsername(settings.username());
            pool.setPassword(settings.password());
            pool.setMaximumPoolSize(1);
            pool.setConnectionInitSql("SET search_path = shop; SET synchronous_commit = off");

            try (var session = new BorrowedConnections(pool, settings).openSession()) {
                jdbc(session).sql("LISTEN changes").update();
                jdbc(session).sql("SELECT pg_try_advisory_lock(1)").query(Boolean.class).single();
                assertThat(jdbc(session).sql(SESSION).query(String.class).single())
                        .isEqualTo("ours 20s on 1 1");
                session.setAutoCommit(false);
                assertThatThrownBy(
                        () -> jdbc(session).sql("a transaction that has failed").update());
            }

            try (var rows =
                    JdbcClient.create(new BorrowedConnections(pool, settings))
                            .sql(SESSION)
                            .query(String.class)
                            .stream()) {
                assertThat(rows).containsExactly("ours 20s on 0 0");
            }

            try (var returned = pool.getConnection()) {
                assertThat(jdbc(returned).sql(SESSION).query(String.class).single())
                        .isEqualTo("shop 0 off 0 0");
            }
        }
    }
}
