package dev.kaptan.spring;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.encryption.SecretKeyRing;
import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.api.engine.storage.identity.VerifiedStore;
import dev.kaptan.cluster.ClusterBuilder;
import dev.kaptan.cluster.memory.PersistentStore;
import dev.kaptan.spring.KaptanClusterProperties.Store;
import dev.kaptan.store.PersistentStores;

import io.micrometer.core.instrument.MeterRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.ClassUtils;

import java.io.File;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import javax.sql.DataSource;

/** Chooses where the cluster keeps its objects. It never falls back to memory after a failure. */
record StoreSelector(KaptanClusterProperties properties, ObjectProvider<DataSource> databases) {

    private static final Logger LOG = LoggerFactory.getLogger(StoreSelector.class);
    private static final int JAVA_OF_THE_STORE = 25;

    /** What an application may exclude if its cluster is in memory, and a class of each. */
    private static final Map<String, String> STORE_ARTIFACTS =
            Map.of(
                    "kaptan-cluster-store",
                    "dev.kaptan.store.PersistentStores",
                    "kaptan-state-postgresql",
                    "dev.kaptan.state.postgres.PostgresEngine");

    /**
     * @throws IllegalArgumentException if the chosen store cannot be used
     */
    void applyTo(ClusterBuilder builder) {
        var store = Objects.requireNonNullElseGet(properties.store(), this::detect);
        if (store == Store.MEMORY) {
            LOG.info("Kaptan keeps its objects in memory");
            return;
        }
        if (Runtime.version().feature() < JAVA_OF_THE_STORE) {
            throw new IllegalArgumentException(
                    "a cluster that keeps its objects needs Java %d, and this is Java %d: upgrade, or set kaptan.cluster.store=memory"
                            .formatted(JAVA_OF_THE_STORE, Runtime.version().feature()));
        }
        STORE_ARTIFACTS.forEach(StoreSelector::requireArtifact);
        if (store == Store.DIRECTORY) {
            useDirectory(builder);
        } else {
            useDatabase(builder);
        }
    }

    private static void requireArtifact(String artifact, String type) {
        if (!ClassUtils.isPresent(type, StoreSelector.class.getClassLoader())) {
            throw new IllegalArgumentException(
                    "a cluster that keeps its objects needs dev.kaptan:%s: remove its exclusion, or set kaptan.cluster.store=memory"
                            .formatted(artifact));
        }
    }

    private Store detect() {
        if (properties.directory() != null) {
            return Store.DIRECTORY;
        }
        if (databases.stream().findAny().isPresent()) {
            return Store.DATA_SOURCE;
        }
        if (!properties.encryptionKeys().isEmpty()) {
            throw new IllegalArgumentException(
                    "the cluster has keys for its store, but the application has no DataSource and"
                            + " no kaptan.cluster.directory: add one, or set"
                            + " kaptan.cluster.store=memory");
        }
        return Store.MEMORY;
    }

    /** A directory has precedence, so adding one would silently start an empty cluster. */
    private void requireNoClusterInDatabase(File directory) {
        var database = databases.getIfUnique();
        if (database == null || PersistentStores.existsIn(directory.toPath())) {
            return;
        }
        if (PersistentStores.existsIn(database, properties.schema())) {
            throw new IllegalArgumentException(
                    "the cluster's objects are in the schema %s of the DataSource, and %s has none: remove kaptan.cluster.directory, or start an empty cluster with kaptan.cluster.store=directory"
                            .formatted(properties.schema(), directory));
        }
    }

    private PersistentStore verified(
            Function<MeterRegistry, KeyValueStore> opener, String location, boolean shared) {
        var keys = keys();
        var directory = properties.directory();
        var file = directory == null ? null : directory.toPath().resolve(StoreIdentity.FILE);
        return new PersistentStore(
                meters -> {
                    var opened = opener.apply(meters);
                    try {
                        var store = new VerifiedStore(opened, keys, file, location);
                        store.verify();
                        return store;
                    } catch (RuntimeException e) {
                        opened.close();
                        throw e;
                    }
                },
                keys,
                shared);
    }

    private void useDirectory(ClusterBuilder builder) {
        var directory = properties.directory();
        if (directory == null) {
            throw new IllegalArgumentException(
                    "kaptan.cluster.store=directory needs kaptan.cluster.directory");
        }
        if (properties.store() == null) {
            requireNoClusterInDatabase(directory);
        }
        LOG.info("Kaptan keeps its objects in {}", directory.getAbsolutePath());
        builder.store(
                verified(
                        meters -> PersistentStores.inDirectory(directory.toPath(), meters),
                        "kaptan.cluster.directory",
                        false));
    }

    private void useDatabase(ClusterBuilder builder) {
        var database = databases.getIfUnique();
        if (database == null) {
            throw new IllegalArgumentException(
                    "the application needs one DataSource, or one that is @Primary; or set"
                            + " kaptan.cluster.store=memory");
        }
        LOG.info(
                "Kaptan keeps its objects in the schema {} of the DataSource", properties.schema());
        builder.store(
                verified(
                        meters ->
                                PersistentStores.inDatabase(database, properties.schema(), meters),
                        "the DataSource",
                        true));
    }

    private SecretKeyRing keys() {
        if (properties.encrypt() && properties.encryptionKeys().isEmpty()) {
            throw new IllegalArgumentException(
                    "a cluster that keeps its Secrets needs a key: set"
                        + " kaptan.cluster.encryption-keys to the output of 'openssl rand -base64"
                        + " 32', or set kaptan.cluster.encrypt=false");
        }
        try {
            return new SecretKeyRing(properties.encryptionKeys(), properties.encrypt());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("kaptan.cluster.encryption-keys: " + e.getMessage());
        }
    }
}
