package dev.kaptan.standalone.snapshot;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.config.manifests.ManifestReconciler;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.snapshot.volumes.OutdatedPods;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.snapshot.volumes.VolumeReconciler;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.restore.RestoredClusterState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/** Replaces a stopped cluster's store and volumes in one commit, for a load, restore or clone. */
public record SnapshotRestorer(Path dataDirectory) {
    public SnapshotRestorer {
        dataDirectory = dataDirectory.toAbsolutePath().normalize();
    }

    /**
     * What a restore has done.
     *
     * @param volumes how many it has brought back
     * @param notes lines for the user
     */
    public record Result(RestoredClusterState state, int volumes, List<String> notes) {}

    /**
     * Replaces them. The caller holds the data directory's lock.
     *
     * @param origin the identity to which the next start adapts the store; null if it is this one's
     */
    public Result replace(
            SavedCluster saved, @Nullable SnapshotManifest origin, long revisionBump, String token)
            throws IOException, InterruptedException {
        var archive = saved.archive();
        if (archive == null || archive.trees().isEmpty() || !VolumeData.isSupported()) {
            return replace(saved, saved.directory(), origin, revisionBump, token);
        }
        try (var unpacked = BackupArchive.in(dataDirectory)) {
            unpacked.unpackVolumes(archive);
            return replace(saved, unpacked.directory(), origin, revisionBump, token);
        }
    }

    /** Like the other method, with the volumes unpacked; they are null if none were saved. */
    Result replace(
            SavedCluster saved,
            @Nullable Path savedVolumes,
            @Nullable SnapshotManifest origin,
            long revisionBump,
            String token)
            throws IOException {
        var volumes = new VolumeData(dataDirectory);
        var staged = volumes.replacer();
        staged.finish();
        var reconciler = prepare(saved, savedVolumes, origin);
        var state = RestoredClusterState.of(saved.store(), revisionBump, token);
        var names =
                new ArrayList<>(
                        StoreMember.directories(new StoreTopology(dataDirectory).members()));
        try {
            for (var name : names) {
                var member = staged.stage(name);
                state.write(member);
                if (origin != null && name.equals(StoreMember.directory(0))) {
                    RestoredStoreAdapter.request(member, origin, saved.archive());
                }
            }
            if (savedVolumes != null) {
                names.addAll(volumes.stage(savedVolumes));
            }
            new OutdatedPods(new DataDirectoryLayout(dataDirectory)).mark();
            staged.commit(names);
        } finally {
            volumes.replacer().finish();
        }
        return new Result(
                state,
                savedVolumes == null ? 0 : VolumeData.count(savedVolumes),
                reconciler.reconcile());
    }

    private VolumeReconciler prepare(
            SavedCluster saved, @Nullable Path savedVolumes, @Nullable SnapshotManifest origin)
            throws IOException {
        try (var objects = new StoredObjects(saved.store(), dataDirectory)) {
            // They would keep the original's API servers in the Service "kubernetes".
            objects.delete("masterleases/");
            if (origin != null && (saved.isExport() || !hasManifestsOf(origin))) {
                // Other manifests would prune everything that those of the original have created.
                objects.deleteOne(ManifestReconciler.INVENTORY);
            }
            if (!ClusterMetadata.read(dataDirectory).isSimulated()) {
                var nodes =
                        DataDirectoryLayout.children(
                                new DataDirectoryLayout(dataDirectory).nodeDirectories());
                objects.edit(
                        "pods/",
                        pod -> {
                            if (nodes.contains(Json.text(pod, "spec", "nodeName"))) {
                                RestoredStoreAdapter.markUnready(pod);
                            }
                        });
            }
            if (saved.isExport()) {
                if (origin != null && !origin.isOf(dataDirectory)) {
                    NodePortReallocator.reallocate(objects, new SplittableRandom());
                }
                for (var secret : objects.under("secrets/")) {
                    StoredObjects.put(
                            saved.store(),
                            secret,
                            objects.cipher().seal(StoredObjects.key(secret), secret.value()));
                }
            }
            return new VolumeReconciler(
                    dataDirectory,
                    objects,
                    savedVolumes,
                    origin == null ? List.of() : origin.nodeNames());
        }
    }

    private boolean hasManifestsOf(SnapshotManifest origin) throws IOException {
        return Objects.equals(
                origin.options().get(ClusterSetting.MANIFESTS.key()),
                new ConfigFile(dataDirectory).read().get(ClusterSetting.MANIFESTS));
    }

    /**
     * Checks that a saved cluster's nodes can run in this existing one.
     *
     * @throws UserException if they have other names, so that their volumes would be unreachable
     */
    public void requireSameNodes(SnapshotManifest saved) throws IOException {
        var own = new SnapshotWriter(dataDirectory).describe();
        int common = Math.min(own.nodes(), saved.nodes());
        var ownNames = own.nodeNames().subList(0, common);
        var savedNames = saved.nodeNames().subList(0, common);
        int first = Arrays.mismatch(ownNames.toArray(), savedNames.toArray());
        if (ControlPlaneConfig.read(dataDirectory) == null && first >= 0) {
            throw new UserException(
                    "the saved cluster has the node %s, and this one has %s: restore it into a new data directory"
                            .formatted(savedNames.get(first), ownNames.get(first)));
        }
    }

    /** Lets the next start run all nodes of a saved cluster. */
    public void addMissingNodes(SnapshotManifest saved) throws IOException {
        var own = new SnapshotWriter(dataDirectory).describe();
        if (own.nodeName() == null && saved.nodes() > own.nodes()) {
            var file = new ConfigFile(dataDirectory);
            var names =
                    saved.options()
                            .getOrDefault(ClusterSetting.NODE_NAMES.key(), ClusterConfig.NONE);
            file.write(
                    file.read()
                            .with(ClusterSetting.NODES, saved.nodes())
                            .with(ClusterSetting.NODE_NAMES, names));
        }
    }
}
