package dev.kaptan.cli.command;

import dev.kaptan.cli.store.BackupEncryptionKeys;
import dev.kaptan.cli.store.StoreOptions;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.restore.MemberDataDirectory;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;

/** Writes a backup of a store, consistent at one revision, to a file. */
@Command(
        name = "backup",
        description = {
            "Back up the store to a file.",
            "The backup is consistent at one revision and is verified. The cluster keeps running."
        },
        footer = {
            "  kaptan backup cluster.backup",
            "  kaptan backup member.backup --member-dir /var/lib/kaptan"
        })
public final class BackupCommand implements Callable<Integer> {

    @Mixin private StoreOptions store = new StoreOptions();

    @Parameters(paramLabel = "FILE", description = "File to write")
    private Path file = Path.of("");

    @Option(
            names = "--member-dir",
            paramLabel = "DIR",
            description = "Data directory of a stopped member to read instead of a running store")
    private @Nullable Path memberDirectory;

    @Override
    public Integer call() throws IOException {
        print(memberDirectory == null ? backUpRunningStore() : backUpMember(memberDirectory));
        return 0;
    }

    private BackupFile.Summary backUpRunningStore() throws IOException {
        try (var client = StoreClient.of(store.endpoints())) {
            return StoreBackup.take(client, file.toAbsolutePath());
        }
    }

    private BackupFile.Summary backUpMember(Path directory) throws IOException {
        if (store.hasEndpoints()) {
            throw new IllegalArgumentException(
                    "--endpoints and --member-dir are mutually exclusive");
        }
        return StoreBackup.take(
                new MemberDataDirectory(directory.toAbsolutePath().normalize()),
                file.toAbsolutePath());
    }

    private void print(BackupFile.Summary summary) throws IOException {
        System.out.println(
                summary.kaptanFormat()
                        ? "Backup of %d keys at revision %d in %s (%d bytes), verified."
                                .formatted(
                                        summary.keys(), summary.revision(), file, summary.bytes())
                        : ("Snapshot of etcd in %s (%d bytes), checksum verified; restore it with:"
                                        + " etcdutl snapshot restore")
                                .formatted(file, summary.bytes()));
        var keys =
                summary.kaptanFormat()
                        ? BackupEncryptionKeys.of(new BackupFile(file).read().view())
                        : Set.of();
        if (!keys.isEmpty()) {
            System.out.printf(
                    "Its Secrets are encrypted with the keys %s in pki/encryption.yaml: keep a copy"
                            + " of that file separate from the backup.%n",
                    keys);
        }
    }
}
