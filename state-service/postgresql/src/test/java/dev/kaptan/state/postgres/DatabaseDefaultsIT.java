package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.LocalPostgres;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.util.List;

/** Tests databases whose settings and rights are not those of a new one. */
@Tag("nightly")
class DatabaseDefaultsIT {
    private final LocalPostgres database =
            new LocalPostgres(
                    "synchronous_commit = off",
                    "default_transaction_isolation = serializable",
                    "search_path = ''");
    private final String url = LocalPostgres.url(database.port());

    private final ConnectionSource.Instances instances = new ConnectionSource.Instances();

    @AfterEach
    void stop() {
        try (database) {
            instances.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAppendIsSyncedAndSeesThePreviousOne(ConnectionSource source) throws IOException {
        var instance = instances.start(source, url, "a");
        database.sql(
                """
                ALTER TABLE "order".batch ADD COLUMN settings text DEFAULT
                    current_setting('synchronous_commit') || ', ' || current_setting('transaction_isolation')
                """);

        instance.put("k", "1");

        assertThat(database.sql("SELECT settings FROM \"order\".batch WHERE index = 1"))
                .isEqualTo("on, read committed");
    }

    @Test
    void aSchemaOfItsOwnIsAllThatAUserNeeds() throws IOException {
        database.sql("CREATE ROLE shop LOGIN; CREATE SCHEMA \"order\" AUTHORIZATION shop");

        assertThat(instances.start(ConnectionSource.STARTER, url, "shop", "a").put("k", "1"))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    DROP SCHEMA "order" CASCADE                          | permission denied for database postgres
                    DROP SCHEMA "order" CASCADE; CREATE SCHEMA "order"   | the user needs the rights USAGE and CREATE on the schema order
                    REVOKE DELETE ON "order".revision FROM shop          | in the schema order, the user lacks DELETE on revision
                    UPDATE "order".schema_version SET version = 99       | a newer Kaptan has written the schema order, in version 99
                    ALTER ROLE shop SET default_transaction_read_only=on | the database is read-only, or a standby
                    """)
    void whatCannotWorkStopsTheStartBeforeAnyChange(String change, String message)
            throws IOException {
        instances.start(ConnectionSource.STARTER, url, "a");
        instances.close();
        database.sql(
                "CREATE ROLE shop LOGIN; GRANT USAGE ON SCHEMA \"order\" TO shop; GRANT ALL ON ALL"
                        + " TABLES IN SCHEMA \"order\" TO shop; "
                        + change);
        var before = contents();

        assertThatThrownBy(() -> instances.start(ConnectionSource.STARTER, url, "shop", "a"))
                .isInstanceOf(DatabaseException.class)
                .hasMessageEndingWith(message);
        assertThat(contents()).isEqualTo(before);
    }

    /** Each dump has a random key in its commands for psql. */
    private List<String> contents() {
        return database.dump().lines().filter(line -> !line.startsWith("\\")).toList();
    }
}
