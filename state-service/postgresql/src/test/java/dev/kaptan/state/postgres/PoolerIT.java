package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.testing.LocalPostgres;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;

/** Runs the store behind a real PgBouncer. */
@Tag("nightly")
class PoolerIT {
    /** Whatever a client can leave in a session. PgBouncer itself sets the four parameters. */
    private static final String SESSION_STATE =
            """
            SELECT name FROM pg_settings WHERE source = 'session'
                AND setting <> boot_val AND name NOT IN ('application_name', 'client_encoding', 'DateStyle', 'TimeZone')
            UNION ALL SELECT pg_listening_channels()
            UNION ALL SELECT name FROM pg_prepared_statements
            UNION ALL SELECT locktype FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
            """;

    private final LocalPostgres database = new LocalPostgres();

    private final ConnectionSource.Instances instances = new ConnectionSource.Instances();

    @AfterEach
    void stop() {
        try (database) {
            instances.close();
        }
    }

    private void exercise(ConnectionSource source, int port) throws IOException {
        var a = instances.start(source, LocalPostgres.url(port), "a");
        var b = instances.start(source, LocalPostgres.url(port), "b");
        try (var atB = new EventCollector(b)) {
            a.store().execute(new StoreCommand.LeaseGrant(7, 60));
            for (int i = 0; i < 20; i++) {
                a.put("k", "" + i, 7);
                assertThat(b.leases().keepAlive(7)).isEqualTo(60);
            }
            Polling.await("the events").until(() -> atB.seen().size() == 20);
        }
        b.store().execute(new StoreCommand.Compact(b.put("l", "1")));
        b.log().snapshot();
        assertThat(a.keys()).containsExactly("k", "l");
        a.close();
        Polling.await("a successor").until(() -> b.log().status().isLeader());
    }

    @ParameterizedTest
    @EnumSource
    void worksInSessionMode(ConnectionSource source) throws IOException {
        exercise(source, database.startPooler("pool_mode = session"));
    }

    /** With one server connection, the next client gets the session that the store has used. */
    @ParameterizedTest
    @EnumSource
    void leavesNothingInASessionInTransactionMode(ConnectionSource source) throws IOException {
        int port = database.startPooler("pool_mode = transaction", "default_pool_size = 1");

        exercise(source, port);

        assertThat(database.sql(port, SESSION_STATE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void refusesStatementModeBeforeAnyChange(ConnectionSource source) {
        var url = LocalPostgres.url(database.startPooler("pool_mode = statement"));

        assertThatThrownBy(() -> instances.start(source, url, "a"))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("statement pooling mode");
        assertThat(database.sql("SELECT to_regnamespace('\"order\"')")).isEmpty();
    }
}
