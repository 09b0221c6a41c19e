package dev.kaptan.store;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.state.EmbeddedMember;
import dev.kaptan.state.InvalidSettingException;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.postgres.PostgresEngine;

import io.micrometer.core.instrument.MeterRegistry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

/** Opens the store of an embedded cluster: a single member that listens on no port. */
public final class PersistentStores {

    private PersistentStores() {}

    /**
     * Opens or creates a store on the local disk. The caller closes it.
     *
     * @throws IllegalArgumentException with one line, if the directory is unusable or in use
     */
    public static KeyValueStore inDirectory(Path directory, MeterRegistry meters) {
        try {
            return open(EmbeddedMember.localEngine(directory.resolve("store")), meters);
        } catch (IOException | InvalidSettingException e) {
            throw new IllegalArgumentException(
                    "cannot keep the cluster in %s: %s"
                            .formatted(
                                    directory,
                                    e instanceof InvalidSettingException invalid
                                            ? invalid.advice()
                                            : e.getMessage()));
        }
    }

    /**
     * Opens or creates a store in a schema of a PostgreSQL database. The caller closes it.
     *
     * @throws IllegalArgumentException with one line, if the database is unusable
     */
    public static KeyValueStore inDatabase(
            DataSource database, String schema, MeterRegistry meters) {
        try {
            return open(PostgresEngine.of(database, schema), meters);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot keep the cluster in the DataSource: " + e.getMessage());
        }
    }

    /** Returns whether a directory has a store. */
    public static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve("store"));
    }

    /** Returns whether a schema has a store; false if the database does not respond. */
    public static boolean existsIn(DataSource database, String schema) {
        try (var connection = database.getConnection();
                var tables = connection.getMetaData().getTables(null, schema, "revision", null)) {
            return tables.next();
        } catch (SQLException down) {
            return false;
        }
    }

    private static KeyValueStore open(StorageEngine engine, MeterRegistry meters)
            throws IOException {
        var client = new CompletableFuture<LocalClient>();
        var member = EmbeddedMember.withoutPort(engine, meters, client::complete);
        NoSpaceAlarmDisarmer.disarmIfBelowQuota(member.node());
        return new LocalKeyValueStore(
                client,
                LocalKeyValueStore.DiskGuard.NONE,
                Clock.systemUTC(),
                meters,
                member::close);
    }
}
