package dev.kaptan.standalone.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.snapshot.volumes.ExternalVolumes;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.SnapshotReader;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A snapshot, backup or export that has been read and checked.
 *
 * @param manifest null if it has none, like a backup of a store alone
 * @param archive the file with its volumes and images; null if it is not packed
 * @param directory the snapshot's directory, if that has saved volumes
 */
public record SavedCluster(
        MvccStore store,
        @Nullable SnapshotManifest manifest,
        @Nullable SnapshotFile archive,
        @Nullable Path directory) {
    /** The flag with which a user accepts that a copy shares volumes with the original. */
    public static final String SHARE_FLAG = "--share-volumes";

    public static final String PASSPHRASE_FLAG = "--passphrase-file";

    /**
     * Reads an archive, the {@code state} of a snapshot, or a backup of a store alone.
     *
     * @throws IOException if it is truncated, foreign, newer or hostile
     */
    public static SavedCluster read(Path file) throws IOException {
        if (SnapshotFile.isArchive(file)) {
            return read(SnapshotFile.open(file));
        }
        var store = new BackupFile(file).read();
        var parent = file.toAbsolutePath().resolveSibling("");
        boolean ofSnapshot =
                file.endsWith(SnapshotFile.STATE)
                        && parent.resolveSibling("").endsWith("snapshots");
        return new SavedCluster(
                store,
                ofSnapshot ? readManifest(parent.resolve(SnapshotManifest.FILE)) : null,
                null,
                ofSnapshot && VolumeData.isSavedIn(parent) ? parent : null);
    }

    /** Like {@link #read(Path)}. */
    public static SavedCluster read(SnapshotFile archive) throws IOException {
        try (var in = archive.read(SnapshotFile.STATE)) {
            var manifest = archive.manifest();
            if (manifest != null) {
                NewClusterIdentity.portableOptions(manifest);
            }
            return new SavedCluster(SnapshotReader.read(in), manifest, archive, null);
        } catch (IOException | RuntimeException e) {
            throw archive.refusal(e);
        }
    }

    static @Nullable SnapshotManifest readManifest(Path file) throws IOException {
        try {
            return Files.exists(file)
                    ? SnapshotManifest.parse(FileLimit.SETTINGS.readBytes(file))
                    : null;
        } catch (IllegalArgumentException e) {
            throw new IOException("cannot use " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether it is known which nodes its objects depend on. */
    public boolean hasKnownNodes() {
        return manifest != null && !StoredObjects.under(store, "minions/").isEmpty();
    }

    public boolean isExport() {
        return manifest != null && manifest.exported();
    }

    /** Decrypts its Secrets if they need it, and returns the passphrase; otherwise null. */
    public @Nullable String unlock(IOSupplier<String> source) throws IOException {
        if (manifest == null || manifest.key() == null) {
            return null;
        }
        var passphrase = source.get();
        unlock(passphrase);
        return passphrase;
    }

    /** Refuses a copy in a data directory that would write into volumes of the original. */
    public void requireOwnVolumes(Path dataDirectory) throws IOException {
        var shared = externalVolumes(dataDirectory);
        if (!shared.isEmpty()) {
            throw new UserException(
                    "the copy would write into volumes of the original cluster, because only standard and emptyDir volumes are copied: %s. Add %s to accept that"
                            .formatted(shared, SHARE_FLAG));
        }
    }

    /** Decrypts the Secrets of an export, in memory. */
    public void unlock(String passphrase) throws IOException {
        try {
            var cipher =
                    Objects.requireNonNull(Objects.requireNonNull(manifest).key())
                            .unlock(passphrase);
            for (var entry : StoredObjects.under(store, "")) {
                if (EncryptionConfigEditor.keyNameOf(entry.value()) != null) {
                    StoredObjects.put(
                            store, entry, cipher.open(StoredObjects.key(entry), entry.value()));
                }
            }
        } catch (IllegalArgumentException | StoreException e) {
            throw Objects.requireNonNull(archive).refusal(e);
        }
    }

    /** Returns the volumes that a cluster which starts from it shares with the original. */
    public ExternalVolumes externalVolumes(Path dataDirectory) throws IOException {
        var volumes =
                new ExternalVolumes(
                        identity(""),
                        directory != null || (archive != null && !archive.trees().isEmpty()));
        try (var objects = new StoredObjects(store, dataDirectory)) {
            objects.readAll("persistentvolumes/", null).forEach(volumes::addPersistentVolume);
            for (var entry : objects.under("")) {
                var object = objects.read(entry);
                if (object != null) {
                    volumes.addPodVolumes(object);
                }
            }
        }
        return volumes;
    }

    /** Returns the Service ranges, or null if they are unknown or no Service depends on them. */
    public @Nullable ServiceNetwork services() throws IOException {
        if (StoredObjects.under(store, "services/").isEmpty()) {
            return null;
        }
        return manifest != null && manifest.serviceCidr() != null
                ? new ServiceNetwork(manifest.serviceCidr(), manifest.family())
                : ServiceNetwork.read(store.view()::value);
    }

    /**
     * Returns the manifest, or else what the store's Nodes reveal. The oldest is on the first host.
     *
     * @param assumedDirectory where a cluster without a manifest is taken to come from
     */
    public SnapshotManifest identity(String assumedDirectory) throws IOException {
        if (manifest != null) {
            return manifest;
        }
        var nodes =
                StoredObjects.under(store, "minions/").stream()
                        .sorted(Comparator.comparingLong(KeyValue::createRevision))
                        .toList();
        var names =
                nodes.stream()
                        .map(node -> StoredObjects.key(node).replaceFirst(".*/", ""))
                        .toList();
        int count = 0;
        while (count < SnapshotManifest.MAX_AGENTS && names.contains("node-" + (count + 1))) {
            count++;
        }
        var podCidr =
                Pattern.compile("\"podCIDR\":\"(\\d+\\.\\d+)\\.")
                        .matcher(
                                nodes.isEmpty() ? "" : new String(nodes.getFirst().value(), UTF_8));
        var network = services();
        return new SnapshotManifest(
                assumedDirectory,
                count > 0 || names.isEmpty() ? null : names.getFirst(),
                Math.max(count, 1),
                podCidr.find() ? IpPrefix.parseSubnet(podCidr.group(1) + ".0.0/16") : null,
                network == null ? null : network.services(),
                network == null ? ClusterIpFamily.IPV4 : network.family(),
                Map.of(),
                false,
                null);
    }
}
