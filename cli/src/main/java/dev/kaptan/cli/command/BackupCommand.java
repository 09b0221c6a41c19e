package dev.kaptan.cli.command;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.snapshot.SnapshotWriter;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.BackupEncryptionKeys;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;

/** Writes a backup of a store, consistent at one revision, to a file. */
@Command(
        name = "backup",
        description = {
            "Back up the store, the volumes and the options to a file.",
            "The backup is consistent at one revision and is verified. The cluster keeps running,"
                    + " but Pods are paused while their volumes are copied."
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

    @Option(names = "--without-volumes", description = "Back up no volume data, and pause no Pod")
    private boolean withoutVolumes;

    @Override
    public Integer call() throws IOException, InterruptedException {
        BackupArchive.requireReplaceable(file);
        if (memberDirectory != null) {
            print(backUpMember(memberDirectory), file);
        } else if (isOwnStore()) {
            backUpCluster(store.cluster().directory());
        } else {
            print(backUpRunningStore(file), file);
        }
        return 0;
    }

    /** The snapshot of an external etcd must stay a file that {@code etcdutl} can restore. */
    private boolean isOwnStore() throws IOException {
        return !store.hasEndpoints()
                && EtcdOptions.endpoints(new ConfigFile(store.cluster().directory()).read())
                        == null;
    }

    private void backUpCluster(Path dataDirectory) throws IOException, InterruptedException {
        boolean withVolumes =
                !withoutVolumes && VolumeData.isSupported() && !VolumeData.isEmpty(dataDirectory);
        try (var client = StoreClient.of(store.endpoints());
                var archive =
                        withVolumes
                                ? BackupArchive.in(dataDirectory)
                                : BackupArchive.beside(file)) {
            var summary =
                    new SnapshotWriter(dataDirectory)
                            .write(
                                    archive.directory(),
                                    client,
                                    !withoutVolumes,
                                    System.err::println);
            archive.pack(file);
            print(
                    new BackupFile.Summary(
                            Files.size(file),
                            summary.kaptanFormat(),
                            summary.revision(),
                            summary.keys()),
                    archive.state());
            if (withVolumes) {
                System.out.printf(
                        "It includes the volumes of this host, unencrypted: %d.%n",
                        VolumeData.count(archive.directory()));
            }
        }
    }

    private BackupFile.Summary backUpRunningStore(Path target) throws IOException {
        try (var client = StoreClient.of(store.endpoints())) {
            return StoreBackup.take(client, target.toAbsolutePath());
        }
    }

    private BackupFile.Summary backUpMember(Path directory) throws IOException {
        if (store.hasEndpoints()) {
            throw new UserException(
                    "--endpoints and --member-dir are mutually exclusive");
        }
        return StoreBackup.take(
                new MemberDataDirectory(directory.toAbsolutePath().normalize()),
                file.toAbsolutePath());
    }

    private void print(BackupFile.Summary summary, Path state) throws IOException {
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
                        ? BackupEncryptionKeys.of(new BackupFile(state).read().view())
                        : Set.of();
        if (!keys.isEmpty()) {
            System.out.printf(
                    "Its Secrets are encrypted with the keys %s in pki/encryption.yaml: keep a copy"
                            + " of that file separate from the backup.%n",
                    keys);
        }
    }
}
