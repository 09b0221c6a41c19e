package dev.kaptan.standalone.admin;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.api.engine.storage.encryption.StorageReencryptor;
import dev.kaptan.gateway.etcd.EtcdStore;
import dev.kaptan.gateway.kms.KmsPluginPool;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.pki.SharedEncryptionKeys;
import dev.kaptan.standalone.store.EncryptionKeyPublisher;
import dev.kaptan.standalone.store.EtcdStoreFactory;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.store.members.StoreMembershipClient;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.state.client.StoreEndpoints;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Manages the keys for encryption at rest while the cluster is running. */
public final class EncryptionKeys {
    private static final Duration DISTRIBUTION_TIMEOUT = Duration.ofSeconds(30);

    /** On a busy host, a new JVM's first connection can outlast the store's request timeout. */
    private static final int SCAN_ATTEMPTS = 3;

    /** What to do with the keys. */
    public enum Action {
        /** Lists the keys and how many objects use each. */
        KEYS,
        /** Adds a new key and re-encrypts all objects with it. */
        ROTATE,
        /** Removes keys that no object uses. */
        FORGET;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final ClusterHandle cluster;
    private final List<Path> configs;

    /** Null unless the control plane has several nodes, each with its own file. */
    private @Nullable EncryptionKeyPublisher publisher;

    /**
     * @param configs the configuration of the gateways, and copies to keep in sync; empty for the
     *     cluster's
     */
    public EncryptionKeys(ClusterHandle cluster, List<Path> configs) {
        this.cluster = cluster;
        this.configs = configs;
    }

    /** Prints the result, and returns the exit code of the command. */
    public int run(Action action, IOSupplier<StoreEndpoints> store)
            throws IOException, InterruptedException {
        var keys = new EncryptionKeyFile(config());
        ReloadingEncryptionConfig.read(
                keys.path()); // fails with the file name if the file is unusable
        var endpoints = store.get();
        try (var plugins = KmsPluginPool.forCommand();
                var opened = EtcdStoreFactory.open(endpoints);
                var cleanups = new Cleanups()) {
            var plane = configs.isEmpty() ? ControlPlaneConfig.read(cluster.directory()) : null;
            if (plane != null && action != Action.KEYS) {
                var members = cleanups.own(new StoreMembershipClient(endpoints));
                var shared = new SharedEncryptionKeys(opened, plane.storeToken(), cluster.layout());
                publisher = new EncryptionKeyPublisher(shared, members::list, DISTRIBUTION_TIMEOUT);
            }
            if (action != Action.KEYS) {
                requireReadable(keys, objects(keys, opened, plugins));
            }
            return switch (action) {
                case KEYS -> list(keys, objects(keys, opened, plugins));
                case ROTATE -> rotate(keys, opened, plugins);
                case FORGET -> removeUnusedKeys(keys, objects(keys, opened, plugins));
            };
        }
    }

    private Path config() throws IOException {
        if (!configs.isEmpty()) {
            return configs.getFirst();
        }

        return cluster.require(cluster.layout().encryptionConfig());
    }

    /** Like the other overload, for the file of a running cluster. */
    static void requireReadable(ClusterHandle cluster) throws IOException {
        var keys = new EncryptionKeyFile(cluster.layout().encryptionConfig());
        try (var plugins = KmsPluginPool.forCommand();
                var opened =
                        EtcdStoreFactory.open(new StoreEndpointsFile(cluster.directory()).read())) {
            requireReadable(keys, objects(keys, opened, plugins));
        }
    }

    /**
     * Rejects a file that cannot decrypt every stored object. Whatever is derived from it would
     * replace, or compete with, the copy that can.
     */
    private static void requireReadable(EncryptionKeyFile file, StorageReencryptor objects) {
        List<String> unreadable = null;
        for (int attempt = 1; unreadable == null; attempt++) {
            try {
                unreadable = objects.findUnreadable();
            } catch (StoreException e) {
                if (attempt == SCAN_ATTEMPTS) {
                    throw e;
                }
            }
        }
        if (!unreadable.isEmpty()) {
            throw new UserException(
                    "%s cannot decrypt %d of the stored objects: restore its newest copy, or delete them if their key is lost (%s)"
                            .formatted(file.path(), unreadable.size(), unreadable.getFirst()));
        }
    }

    /** Creates a re-encryptor from the current encryption configuration file. */
    private static StorageReencryptor objects(
            EncryptionKeyFile keys, EtcdStore opened, KmsPluginPool plugins) {
        return new StorageReencryptor(
                opened, ReloadingEncryptionConfig.read(keys.path(), plugins, usable -> {}));
    }

    private void change(EncryptionKeyFile file, UnaryOperator<String> change)
            throws IOException, InterruptedException {
        if (publisher == null) {
            file.change(change, configs.stream().skip(1).toList());
        } else {
            publisher.change(change);
        }
    }

    private static void awaitReload() throws InterruptedException {
        Thread.sleep(ReloadingEncryptionConfig.RELOAD_INTERVAL.multipliedBy(2));
    }

    private static int list(EncryptionKeyFile file, StorageReencryptor objects) throws IOException {
        Map<String, Integer> used = objects.keyUsage();
        var known = EncryptionConfigEditor.keyNamesIn(file.text());
        known.forEach(
                key -> System.out.printf("%-45s needed by %d%n", key, used.getOrDefault(key, 0)));
        used.keySet().removeAll(known);
        used.forEach(
                (key, count) -> System.out.printf("%-45s needed by %d, BUT MISSING%n", key, count));
        int plain = objects.countUnencrypted();
        if (plain > 0) {
            System.out.printf(
                    "not encrypted yet: %d; run kaptan secrets rotate to encrypt them%n", plain);
        }
        return used.isEmpty() ? 0 : 1;
    }

    /**
     * Adds a key and re-encrypts all objects. Waits in between, because API servers may briefly
     * still write with the previous key.
     */
    private int rotate(EncryptionKeyFile file, EtcdStore opened, KmsPluginPool plugins)
            throws IOException, InterruptedException {
        boolean usesKms = EncryptionConfigEditor.usesOnlyKms(file.text());
        if (!usesKms) {
            change(file, text -> EncryptionConfigEditor.withNewKey(text, Instant.now()));
            awaitReload();
        } else if (publisher != null) {
            publisher.change(
                    UnaryOperator.identity()); // replaces the copy for nodes that join later
            awaitReload();
        }
        var result = objects(file, opened, plugins).run();
        if (usesKms) {
            System.out.printf(
                    "Encrypted with the newest key of the KMS plugin: %d. Gateways may still write"
                        + " with the old key for three minutes: before disabling it, wait that long"
                        + " and rerun this command until it reports 0.%n",
                    result.rewritten());
        } else {
            System.out.printf(
                    "Encrypted with a new key: %d. The previous keys remain in %s for backups; run"
                            + " kaptan secrets forget to remove them.%n",
                    result.rewritten(), file.path());
        }
        result.unreadable().forEach(each -> System.err.println("kaptan: " + each));
        return result.unreadable().isEmpty() ? 0 : 1;
    }

    private int removeUnusedKeys(EncryptionKeyFile file, StorageReencryptor objects)
            throws IOException, InterruptedException {
        if (publisher != null) {
            publisher.awaitAllNodes(); // until then, a node may write with an older key
            awaitReload();
        }
        var used = objects.keyUsage();
        var before = EncryptionConfigEditor.keyNamesIn(file.text());
        change(file, text -> EncryptionConfigEditor.withoutUnusedKeys(text, used.keySet()));
        before.removeAll(EncryptionConfigEditor.keyNamesIn(file.text()));
        System.out.println(
                before.isEmpty()
                        ? "All keys are in use."
                        : "Removed "
                                + String.join(", ", before)
                                + ": backups without keys may need them.");
        return 0;
    }
}
