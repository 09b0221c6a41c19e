package dev.kaptan.standalone.snapshot;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.snapshot.volumes.ExternalVolumes;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.MemberDataDirectory;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes a cluster's store, volumes and identity to a directory, for a snapshot, backup or export.
 */
public record SnapshotWriter(Path dataDirectory) {
    public SnapshotWriter {
        dataDirectory = dataDirectory.toAbsolutePath().normalize();
    }

    /**
     * Fills an empty directory with a state that a power failure could have left (ADR 133).
     *
     * @param store the running store; null if the cluster is stopped
     * @param warnings receives what such a state would also have, before anything is written
     */
    public BackupFile.Summary write(
            Path into, @Nullable StoreClient store, boolean withVolumes, Consumer<String> warnings)
            throws IOException {
        var manifest = identity();
        boolean copiesVolumes = withVolumes && VolumeData.isSupported();
        var member = new MemberDataDirectory(dataDirectory.resolve(StoreMember.directory(0)));
        var stopped = store == null ? member.read() : new MvccStore();
        if (copiesVolumes) {
            try (var objects = new StoredObjects(stopped, dataDirectory)) {
                warnOfUnsaved(manifest, prefix -> objects.readAll(prefix, store), warnings);
            } catch (IOException damagedKeys) {
                warnings.accept(
                        "Warning: cannot check which volumes are saved: "
                                + damagedKeys.getMessage());
            }
        }
        try (var backup = new BackupAtMoment(store)) {
            if (copiesVolumes) {
                new VolumeData(dataDirectory).copyTo(into, backup);
            }
            var state = into.resolve(SnapshotFile.STATE);
            var summary =
                    store == null ? StoreBackup.take(stopped, state) : backup.writeTo(store, state);
            DurableFiles.write(into.resolve(SnapshotManifest.FILE), manifest.toJson());
            return summary;
        }
    }

    private void warnOfUnsaved(
            SnapshotManifest manifest,
            Function<String, List<ObjectNode>> objects,
            Consumer<String> warnings)
            throws IOException {
        var external = new ExternalVolumes(manifest, true);
        objects.apply("persistentvolumes/").forEach(external::addPersistentVolume);
        if (!external.isEmpty()) {
            warnings.accept(
                    "Warning: only the standard volumes of this host are saved, so a load does not"
                            + " take back: "
                            + external
                            + ".");
        }
        if (manifest.options().containsKey(ClusterSetting.APISERVER_ADVERTISE_ADDRESS.key())
                && objects.apply("minions/").stream()
                        .anyMatch(node ->
                                !manifest.nodeNames()
                                        .contains(Json.text(node, "metadata", "name")))) {
            warnings.accept(
                    "Warning: a load does not take back the containers and emptyDir volumes of"
                            + " other hosts.");
        }
        if (new VolumeData(dataDirectory).omitsEmptyDirs()) {
            warnings.accept(
                    "Warning: only root can save emptyDir volumes, so a load does not take them"
                            + " back.");
        }
    }

    /** Fixes the revision of a running store while the volumes are frozen. */
    private static final class BackupAtMoment implements VolumeData.Moment, AutoCloseable {
        private final @Nullable StoreClient store;
        private @Nullable StoreBackup begun;

        BackupAtMoment(@Nullable StoreClient store) {
            this.store = store;
        }

        @Override
        public void begin() throws IOException {
            close();
            begun = store == null ? null : StoreBackup.begin(store);
        }

        @Override
        public void end() throws IOException {
            if (begun != null) {
                begun.awaitRevision();
            }
        }

        BackupFile.Summary writeTo(StoreClient running, Path file) throws IOException {
            return begun == null ? StoreBackup.take(running, file) : begun.writeTo(file);
        }

        @Override
        public void close() {
            if (begun != null) {
                begun.close();
            }
        }
    }

    /** Returns the store's identity. A restored store that has not started yet has its origin's. */
    SnapshotManifest identity() throws IOException {
        var origin = RestoredStoreAdapter.origin(dataDirectory);
        return origin == null ? describe() : origin;
    }

    /** Returns the cluster's present identity. */
    SnapshotManifest describe() throws IOException {
        var config = new ConfigFile(dataDirectory).read();
        var metadata = ClusterMetadata.read(dataDirectory);
        var plane = ControlPlaneConfig.read(dataDirectory);
        var services = ServiceCidrAllocator.of(dataDirectory);
        var network = services.saved();
        var options = new HashMap<String, String>();
        config.values().forEach((setting, value) -> options.put(setting.key(), value));
        // A property may be a credential, and no restore takes it.
        options.replace(ClusterSetting.SET.key(), "");
        var engine = EngineSelector.directory(dataDirectory);
        boolean embedded = EmbeddedEngine.isSetUp(engine);
        if (embedded || metadata.isSimulated()) {
            options.put(
                    ClusterSetting.ENGINE.key(),
                    embedded ? ClusterMetadata.EMBEDDED : ClusterMetadata.SIMULATED);
        }
        var nodeName = plane != null && plane.node() != null ? plane.node() : metadata.nodeName();
        var dockerRange =
                metadata.podCidr() == null ? null : IpPrefix.parseSubnet(metadata.podCidr());
        return new SnapshotManifest(
                dataDirectory.toString(),
                nodeName,
                nodeName != null
                        ? 1
                        : Math.max(
                                new DataDirectoryLayout(dataDirectory).nodes(),
                                config.number(ClusterSetting.NODES)),
                embedded ? EmbeddedEngine.claimedPodRange(engine) : dockerRange,
                network == null ? null : network.services(),
                services.savedFamily(),
                options,
                false,
                null);
    }
}
