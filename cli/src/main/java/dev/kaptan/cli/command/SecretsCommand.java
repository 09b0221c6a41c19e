package dev.kaptan.cli.command;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.api.engine.storage.encryption.StorageReencryptor;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.pki.EncryptionKeyFile;
import dev.kaptan.cli.store.EtcdStoreFactory;
import dev.kaptan.cli.store.StoreOptions;
import dev.kaptan.gateway.etcd.EtcdStore;
import dev.kaptan.gateway.kms.KmsPluginPool;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Works on the keys of what lies encrypted in the store, while everything runs. */
@Command(name = "secrets", description = "Lists and replaces the keys that encrypt Secrets")
public final class SecretsCommand implements Callable<Integer> {

    enum Action {
        /** Which keys there are, and how many objects need each. */
        KEYS,
        /** A new key, and everything encrypted with it. */
        ROTATE,
        /** Drops keys that no object needs. */
        FORGET
    }

    @Parameters(paramLabel = "keys|rotate|forget")
    private Action action = Action.KEYS;

    @Mixin private StoreOptions store = new StoreOptions();

    @Option(
            names = "--encryption-provider-config",
            split = ",",
            description =
                    "The gateways' file, then copies of it that shall say the same; by default that"
                            + " of the data directory")
    private List<Path> configs = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var directory = store.dataDirectory();
        if (action != Action.KEYS && configs.isEmpty() && directory != null) {
            ControlPlaneConfig.refuse(directory, "the keys cannot be changed here alone");
        }
        var keys = new EncryptionKeyFile(config());
        ReloadingEncryptionConfig.read(keys.path()); // names the file where it cannot be used
        try (var plugins = KmsPluginPool.impatient();
                var opened = EtcdStoreFactory.open(store.endpoints())) {
            return switch (action) {
                case KEYS -> list(keys, objects(keys, opened, plugins));
                case ROTATE -> rotate(keys, opened, plugins);
                case FORGET -> forget(keys, objects(keys, opened, plugins));
            };
        }
    }

    /** By the keys that the file has now. */
    private static StorageReencryptor objects(
            EncryptionKeyFile keys, EtcdStore opened, KmsPluginPool plugins) {
        return new StorageReencryptor(opened, ReloadingEncryptionConfig.read(keys.path(), plugins, usable -> {}));
    }

    private Path config() {
        if (!configs.isEmpty()) {
            return configs.getFirst();
        }
        var directory = store.dataDirectory();
        if (directory == null) {
            throw new IllegalArgumentException(
                    "which keys? Give --data-dir or --encryption-provider-config");
        }
        return directory.resolve("pki/encryption.yaml");
    }

    private List<Path> copies() {
        return configs.stream().skip(1).toList();
    }

    private static int list(EncryptionKeyFile file, StorageReencryptor objects) throws IOException {
        Map<String, Integer> used = objects.keys();
        var known = EncryptionConfigEditor.in(file.text());
        known.forEach(
                key -> System.out.printf("%-45s needed by %d%n", key, used.getOrDefault(key, 0)));
        used.keySet().removeAll(known);
        used.forEach(
                (key, count) -> System.out.printf("%-45s needed by %d, BUT MISSING%n", key, count));
        int plain = objects.plain();
        if (plain > 0) {
            System.out.printf(
                    "not encrypted yet: %d; ./kaptan secrets rotate encrypts them%n", plain);
        }
        return used.isEmpty() ? 0 : 1;
    }

    /** Gateways may write with the keys of before for a moment; what they write is found after. */
    private int rotate(EncryptionKeyFile file, EtcdStore opened, KmsPluginPool plugins)
            throws IOException, InterruptedException {
        boolean elsewhere = EncryptionConfigEditor.areElsewhere(file.text());
        if (!elsewhere) {
            file.change(text -> EncryptionConfigEditor.withNewKey(text, Instant.now()), copies());
            Thread.sleep(ReloadingEncryptionConfig.TAKEN_UP_WITHIN.multipliedBy(2));
        }
        var result = objects(file, opened, plugins).run();
        if (elsewhere) {
            System.out.printf(
                    "Encrypted with the newest key of the KMS plug-in: %d. Gateways may write with"
                            + " its old key for three minutes: before you disable that, wait so"
                            + " long and run this again until it says 0.%n",
                    result.rewritten());
        } else {
            System.out.printf(
                    "Encrypted with a new key: %d. The keys of before stay in %s for"
                            + " backups; ./kaptan secrets forget removes them.%n",
                    result.rewritten(), file.path());
        }
        result.unreadable().forEach(each -> System.err.println("kaptan: " + each));
        return result.unreadable().isEmpty() ? 0 : 1;
    }

    private int forget(EncryptionKeyFile file, StorageReencryptor objects) throws IOException {
        var used = objects.keys();
        var before = EncryptionConfigEditor.in(file.text());
        file.change(text -> EncryptionConfigEditor.without(text, used.keySet()), copies());
        before.removeAll(EncryptionConfigEditor.in(file.text()));
        System.out.println(
                before.isEmpty()
                        ? "Every key is needed."
                        : "Removed " + String.join(", ", before) + ": older backups need them.");
        return 0;
    }
}
