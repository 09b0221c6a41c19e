package dev.kaptan.cli.command.hosts;

import dev.kaptan.cli.options.StoreOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.EncryptionKeys;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Manages the keys for encryption at rest while the cluster is running. */
@Command(
        name = "secrets",
        description = {
            "List and rotate the keys that encrypt Secrets.",
            "The cluster keeps running."
        },
        footer = {"  kaptan secrets keys", "  kaptan secrets rotate"})
@ClusterAccess(ClusterAccess.Need.NODES)
public final class SecretsCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "keys|rotate|forget",
            description = "List the keys, re-encrypt with a new key, or remove unused keys")
    private EncryptionKeys.Action action = EncryptionKeys.Action.KEYS;

    @Mixin private StoreOptions store = new StoreOptions();

    @Option(
            names = "--encryption-provider-config",
            paramLabel = "FILE",
            split = ",",
            description =
                    "Encryption configuration of the API gateways, followed by copies to keep in"
                            + " sync; defaults to the one in the data directory")
    private List<Path> configs = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return new EncryptionKeys(store.cluster(), configs).run(action, store::endpoints);
    }
}
