package dev.kaptan.standalone.snapshot;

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
import dev.kaptan.standalone.volumes.VolumeData;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.restore.MemberDataDirectory;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;

/**
 * Writes a cluster's store, volumes and identity to a directory, for a snapshot, backup or export.
 */
public record SnapshotWriter(Path dataDirectory) {
    public SnapshotWriter {
        dataDirectory = dataDirectory.toAbsolutePath().normalize();
    }

    /**
     * Fills an empty directory.
     *
     * @param store the running store; null if the cluster is stopped
     */
    public BackupFile.Summary write(Path into, @Nullable StoreClient store, boolean withVolumes)
            throws IOException {
        var state = into.resolve(SnapshotFile.STATE);
        var summary =
                store == null
                        ? StoreBackup.take(
                                new MemberDataDirectory(
                                        dataDirectory.resolve(StoreMember.directory(0))),
                                state)
                        : StoreBackup.take(store, state);
        if (withVolumes && VolumeData.isSupported()) {
            new VolumeData(dataDirectory).copyTo(into);
        }
        // A restored store that has not started yet still belongs to its origin.
        var origin = RestoredStoreAdapter.origin(dataDirectory);
        DurableFiles.write(
                into.resolve(SnapshotManifest.FILE),
                (origin == null ? describe() : origin).toJson());
        return summary;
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
