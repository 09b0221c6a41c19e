package dev.kaptan.cli.command.save;

import dev.kaptan.cli.options.PassphraseOptions;
import dev.kaptan.cli.options.StoreOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.BackupKeys;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.ClusterBackup;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Writes a backup of a store, consistent at one revision, to a file. */
@Command(
        name = "backup",
        description = {
            "Back up the store, the volumes, the options and the keys to a file.",
            "The keys are encrypted with a passphrase, which a cluster with Secrets needs.",
            "The backup is consistent at one revision and is verified. The cluster keeps running,"
                    + " but Pods are paused while their volumes are copied."
        },
        footer = {
            "  kaptan backup cluster.backup",
            "  kaptan backup member.backup --member-dir /var/lib/kaptan"
        })
@ClusterAccess(ClusterAccess.Need.NODES)
public final class BackupCommand implements Callable<Integer> {

    @Mixin private StoreOptions store = new StoreOptions();

    @Parameters(paramLabel = "FILE", description = "File to write")
    private Path file = Path.of("");

    @Option(
            names = "--member-dir",
            paramLabel = "DIR",
            description = "Data directory of a stopped member to read instead of a running store")
    private @Nullable Path memberDirectory;

    @Option(names = "--without-volumes", description = "Back up no volume data, and pause no Pod")
    private boolean withoutVolumes;

    @Mixin private PassphraseOptions passphrase = new PassphraseOptions();

    @Option(
            names = BackupKeys.OMIT_FLAG,
            description = "Leave out the keys, without which its Secrets are unreadable")
    private boolean withoutKeys;

    @Option(
            names = BackupKeys.CONFIG_FLAG,
            paramLabel = "FILE",
            description =
                    "Encryption configuration of the API gateways; defaults to the one in the data"
                            + " directory")
    private @Nullable Path encryptionConfig;

    /** Returns null if the backup gets no keys. */
    public @Nullable String readPassphrase() throws IOException {
        return withoutKeys ? null : passphrase.readIfGiven(true);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (withoutKeys && (passphrase.hasFile() || encryptionConfig != null)) {
            throw new UserException(
                    BackupKeys.OMIT_FLAG + " takes no passphrase and no encryption configuration");
        }
        var backup =
                ClusterBackup.to(
                        file, new BackupKeys(this::readPassphrase, encryptionConfig, withoutKeys));
        if (memberDirectory != null && store.hasEndpoints()) {
            throw new UserException("--endpoints and --member-dir are mutually exclusive");
        }
        if (memberDirectory != null) {
            backup.ofMember(memberDirectory);
        } else if (store.hasEndpoints()) {
            backup.ofStore(store.endpoints());
        } else {
            backup.ofCluster(store.cluster().directory(), store.endpoints(), withoutVolumes);
        }
        return 0;
    }
}
