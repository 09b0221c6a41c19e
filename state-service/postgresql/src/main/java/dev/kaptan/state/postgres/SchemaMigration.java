package dev.kaptan.state.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.simple.JdbcClient;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Checks the server and brings the schema to this release's version, in one transaction. Flyway and
 * Liquibase cannot be used, because they change the session.
 */
final class SchemaMigration {
    private static final int OLDEST_SERVER = 13;
    private static final List<String> SCRIPTS =
            List.of("V1__revisions.sql", "V2__administration.sql", "V3__sessions_and_lineage.sql");

    private final PostgresDatabase database;
    private final JdbcClient jdbc;
    private final String schema;

    SchemaMigration(PostgresDatabase database) {
        this.database = database;
        this.jdbc = JdbcClient.create(database.jdbc());
        this.schema = database.settings().schema();
    }

    /** Throws, without having changed anything, if the store cannot work on this database. */
    void run() {
        database.write(() -> {
            int server =
                    jdbc.sql("SELECT current_setting('server_version_num')::int / 10000")
                            .query(Integer.class)
                            .single();
            require(
                    server >= OLDEST_SERVER,
                    "the server is PostgreSQL %d, and %d or newer is needed"
                            .formatted(server, OLDEST_SERVER));
            require(
                    !jdbc.sql("SHOW transaction_read_only").query(Boolean.class).single(),
                    "the database is read-only, or a standby");
            jdbc.sql("SELECT pg_advisory_xact_lock(?)")
                    .param(database.advisoryLockId("migrate"))
                    .query()
                    .singleRow();
            int version = version();
            require(
                    version <= SCRIPTS.size(),
                    "a newer Kaptan has written the schema %s, in version %d"
                            .formatted(schema, version));
            if (version < SCRIPTS.size()) {
                migrateFrom(version);
            }
            requireRights();
            return true;
        });
    }

    private int version() {
        if (hasTable("schema_version")) {
            return jdbc.sql("SELECT version FROM " + database.table("schema_version"))
                    .query(Integer.class)
                    .single();
        }
        // Flyway applied versions 1 and 2.
        return hasTable("flyway_schema_history")
                ? jdbc.sql(
                                "SELECT coalesce(max(version::int), 0) FROM %s WHERE success"
                                        .formatted(database.table("flyway_schema_history")))
                        .query(Integer.class)
                        .single()
                : 0;
    }

    /** Queries the catalog, whose caches may be from before the wait for the lock. */
    private boolean hasTable(String name) {
        return jdbc.sql(
                        "SELECT EXISTS (SELECT FROM pg_tables WHERE schemaname = ? AND tablename ="
                                + " ?)")
                .params(schema, name)
                .query(Boolean.class)
                .single();
    }

    private void migrateFrom(int version) {
        // IF NOT EXISTS would need the right to create schemas.
        if (!jdbc.sql("SELECT EXISTS (SELECT FROM pg_namespace WHERE nspname = ?)")
                .param(schema)
                .query(Boolean.class)
                .single()) {
            database.jdbc().execute("CREATE SCHEMA \"%s\"".formatted(schema));
        }
        require(
                jdbc.sql(
                                "SELECT has_schema_privilege(?, 'USAGE') AND"
                                        + " has_schema_privilege(?, 'CREATE')")
                        .params(schema, schema)
                        .query(Boolean.class)
                        .single(),
                "the user needs the rights USAGE and CREATE on the schema " + schema);
        database.jdbc().execute("SET LOCAL search_path = \"%s\"".formatted(schema));
        SCRIPTS.stream()
                .skip(version)
                .map(SchemaMigration::script)
                .forEach(database.jdbc()::execute);
        jdbc.sql("UPDATE schema_version SET version = ?").param(SCRIPTS.size()).update();
    }

    private void requireRights() {
        var missing =
                jdbc.sql(
                                """
                                SELECT privilege || ' on ' || name
                                FROM unnest('{cluster, batch, revision, lease, member, administration, announcement}'::text[]) name,
                                     unnest('{SELECT, INSERT, UPDATE, DELETE}'::text[]) privilege
                                WHERE NOT has_table_privilege(quote_ident(?) || '.' || name, privilege)
                                """)
                        .param(schema)
                        .query(String.class)
                        .list();
        require(
                missing.isEmpty(),
                "in the schema %s, the user lacks %s"
                        .formatted(schema, String.join(", ", missing)));
    }

    private static String script(String name) {
        try {
            return new ClassPathResource("migration/" + name, SchemaMigration.class)
                    .getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new InvalidDataAccessResourceUsageException(otherwise);
        }
    }
}
