package dev.kaptan.standalone.admin;

import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.snapshot.SnapshotWriter;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.BackupEncryptionKeys;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;
import dev.kaptan.state.restore.MemberDataDirectory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Writes a backup, consistent at one revision, to a file, and prints its summary. */
public record ClusterBackup(Path file) {

    /** Checks that the file is new, empty or an earlier backup, and so can be replaced. */
    public static ClusterBackup to(Path file) throws IOException {
        BackupArchive.requireReplaceable(file);
        return new ClusterBackup(file);
    }

    public void ofStore(StoreEndpoints store) throws IOException {
        try (var client = StoreClient.of(store)) {
            print(StoreBackup.take(client, file.toAbsolutePath()), file);
        }
    }

    /** Reads the data directory of a stopped member. */
    public void ofMember(Path directory) throws IOException {
        print(
                StoreBackup.take(
                        new MemberDataDirectory(directory.toAbsolutePath().normalize()),
                        file.toAbsolutePath()),
                file);
    }

    /**
     * Backs up a running cluster. That of an external etcd stays a file that {@code etcdutl} can
     * restore.
     */
    public void ofCluster(Path dataDirectory, StoreEndpoints store, boolean withoutVolumes)
            throws IOException, InterruptedException {
        if (EtcdOptions.endpoints(new ConfigFile(dataDirectory).read()) != null) {
            ofStore(store);
            return;
        }
        boolean withVolumes =
                !withoutVolumes && VolumeData.isSupported() && !VolumeData.isEmpty(dataDirectory);
        try (var client = StoreClient.of(store);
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
