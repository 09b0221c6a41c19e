package dev.kaptan.standalone.admin;

import dev.kaptan.cluster.snapshot.ExportKey;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.snapshot.SealedKeys;
import dev.kaptan.standalone.snapshot.SnapshotWriter;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.BackupEncryptionKeys;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;
import dev.kaptan.state.restore.MemberDataDirectory;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a backup, consistent at one revision, to a file, and prints its summary. */
public record ClusterBackup(Path file, BackupKeys keys) {

    /** Checks that the file is new, empty or an earlier backup, and so can be replaced. */
    public static ClusterBackup to(Path file, BackupKeys keys) throws IOException {
        BackupArchive.requireReplaceable(file);
        return new ClusterBackup(file, keys);
    }

    /**
     * Returns the file that holds the keys if a backup is a snapshot of etcd, and checks that it
     * can be replaced.
     */
    public static Path keyFileOf(Path backup) throws IOException {
        var keyFile = backup.resolveSibling(backup.getFileName() + SealedKeys.SUFFIX);
        if (Files.exists(keyFile) && !SealedKeys.isFile(keyFile)) {
            throw new IOException(
                    keyFile
                            + " exists and has no keys of a backup: choose another name, or delete"
                            + " it");
        }
        return keyFile;
    }

    /** Writes the store to a file. */
    private interface StoreWriter {
        BackupFile.Summary writeTo(Path state) throws IOException;
    }

    public void ofStore(StoreEndpoints store) throws IOException, InterruptedException {
        ofStore(store, null);
    }

    private void ofStore(StoreEndpoints store, @Nullable Path dataDirectory)
            throws IOException, InterruptedException {
        try (var client = StoreClient.of(store)) {
            writeStore(
                    state -> StoreBackup.take(client, state),
                    keys.prepare(dataDirectory, () -> BackupEncryptionKeys.of(store)),
                    dataDirectory);
        }
    }

    /** Reads the data directory of a stopped member. */
    public void ofMember(Path directory) throws IOException, InterruptedException {
        var member = directory.toAbsolutePath().normalize();
        var store = new MemberDataDirectory(member).read();
        var dataDirectory = DataDirectoryLayout.isClusterFile(member) ? member.getParent() : null;
        writeStore(
                state -> StoreBackup.take(store, state),
                keys.prepare(dataDirectory, () -> BackupEncryptionKeys.of(store.view())),
                dataDirectory);
    }

    /** Without keys, and for etcd, the file keeps the format of {@code etcdctl snapshot save}. */
    private void writeStore(
            StoreWriter store,
            IOSupplier<@Nullable SealedKeys> sealing,
            @Nullable Path dataDirectory)
            throws IOException, InterruptedException {
        try (var archive = BackupArchive.beside(file)) {
            var summary = store.writeTo(archive.state());
            var sealed = sealing.get();
            if (summary.kaptanFormat()) {
                if (sealed == null) {
                    DurableFiles.rename(archive.state(), file);
                } else {
                    pack(archive, sealed);
                }
                print(summary, sealed, dataDirectory);
                return;
            }
            var keyFile = sealed == null ? null : keyFileOf(file);
            if (keyFile != null) {
                DurableFiles.write(keyFile, sealed.toJson());
            }
            DurableFiles.rename(archive.state(), file);
            System.out.printf(
                    "Snapshot of etcd in %s (%d bytes), checksum verified; restore it with: etcdutl"
                            + " snapshot restore%n",
                    file, summary.bytes());
            if (keyFile != null) {
                System.out.printf(
                        "The cluster's keys are in %s, encrypted with the passphrase; restore them"
                                + " with: kaptan restore%n",
                        keyFile);
            }
        }
    }

    /**
     * Backs up a running cluster. That of an external etcd stays a file that {@code etcdutl} can
     * restore.
     */
    public void ofCluster(Path dataDirectory, StoreEndpoints store, boolean withoutVolumes)
            throws IOException, InterruptedException {
        if (EtcdOptions.endpoints(new ConfigFile(dataDirectory).read()) != null) {
            ofStore(store, dataDirectory);
            return;
        }
        var sealing = keys.prepare(dataDirectory, () -> BackupEncryptionKeys.of(store));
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
            var sealed = sealing.get();
            pack(archive, sealed);
            print(summary, sealed, dataDirectory);
            if (withVolumes) {
                System.out.printf(
                        "It includes the volumes of this host, unencrypted: %d.%n",
                        VolumeData.count(archive.directory()));
            }
        }
    }

    private void pack(BackupArchive archive, @Nullable SealedKeys sealed)
            throws IOException, InterruptedException {
        if (sealed != null) {
            DurableFiles.write(archive.directory().resolve(SnapshotFile.KEYS), sealed.toJson());
        }
        archive.pack(file);
    }

    private void print(
            BackupFile.Summary summary, @Nullable SealedKeys sealed, @Nullable Path dataDirectory)
            throws IOException {
        var needed = BackupEncryptionKeys.of(summary.store().view());
        System.out.printf(
                "Backup of %d keys at revision %d in %s (%d bytes), verified.%n",
                summary.keys(), summary.revision(), file, Files.size(file));
        if (sealed != null) {
            System.out.println("It includes the cluster's keys, encrypted with the passphrase.");
            needed.removeAll(keys.names(dataDirectory));
        }
        if (!needed.isEmpty()) {
            System.out.printf("It lacks the encryption keys %s, which its Secrets need.%n", needed);
        } else if (sealed == null && !keys.omitted() && dataDirectory != null) {
            System.out.printf(
                    "It has no Secrets. With a passphrase in %s, it would also include the"
                            + " certificate authorities.%n",
                    ExportKey.VARIABLE);
        }
    }
}
