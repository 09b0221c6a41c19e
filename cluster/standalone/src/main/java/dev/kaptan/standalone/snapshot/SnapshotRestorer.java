package dev.kaptan.standalone.snapshot;

import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.config.manifests.ManifestReconciler;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.snapshot.volumes.DisplacedVolumes;
import dev.kaptan.standalone.snapshot.volumes.OutdatedPods;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.snapshot.volumes.VolumeReconciler;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.restore.RestoredClusterState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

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
     * @param replaced the snapshot that has the previous state; null if there was none
     */
    public record Result(
            RestoredClusterState state,
            int volumes,
            List<String> notes,
            @Nullable String replaced) {}

    /**
     * Replaces them. The caller holds the data directory's lock.
     *
     * @param origin the identity to which the next start adapts the store; null if it is this one's
     * @param revisionBump gets the revision of the previous store, or 0 if that is unreadable, and
     *     returns what to add to the saved one
     */
    public Result replace(
            SavedCluster saved,
            @Nullable SnapshotManifest origin,
            LongUnaryOperator revisionBump,
            String token)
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
            LongUnaryOperator revisionBump,
            String token)
            throws IOException {
        var volumes = new VolumeData(dataDirectory);
        var staged = volumes.replacer();
        staged.finish();
        var layout = new DataDirectoryLayout(dataDirectory);
        var previous = ReplacedState.of(dataDirectory);
        try (var objects = new StoredObjects(saved.store(), dataDirectory)) {
            var reconciler = prepare(saved, objects, savedVolumes, origin);
            var state =
                    RestoredClusterState.of(
                            saved.store(), revisionBump.applyAsLong(previous.revision()), token);
            var names =
                    new ArrayList<>(
                            StoreMember.directories(new StoreTopology(dataDirectory).members()));
            for (var name : names) {
                var member = staged.stage(name);
                state.write(member);
                if (origin != null && name.equals(StoreMember.directory(0))) {
                    RestoredStoreAdapter.request(member, origin, saved.archive());
                }
            }
            var parents = savedVolumes == null ? List.<String>of() : volumes.stage(savedVolumes);
            names.addAll(parents);
            var displaced = new DisplacedVolumes(new TreeMap<>());
            // An empty store waits for a migration, whose Pods and volumes are here.
            if (savedVolumes != null || !objects.under("").isEmpty()) {
                displaced =
                        savedVolumes == null
                                ? reconciler.unowned(objects)
                                : DisplacedVolumes.all(dataDirectory, parents);
                new OutdatedPods(layout).mark();
            }
            forgetOtherStore(objects);
            var replaced = previous.replace(staged, names, displaced, savedVolumes != null);
            if (origin != null) {
                // The volumes now have the paths of this directory.
                Files.deleteIfExists(layout.location());
            }
            return new Result(
                    state,
                    savedVolumes == null ? 0 : VolumeData.count(savedVolumes),
                    reconciler.createMissing(),
                    replaced);
        } finally {
            volumes.replacer().finish();
        }
    }

    private VolumeReconciler prepare(
            SavedCluster saved,
            StoredObjects objects,
            @Nullable Path savedVolumes,
            @Nullable SnapshotManifest origin)
            throws IOException {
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

    /** Lets the next start adopt the store of another cluster, which the user has asked for. */
    private void forgetOtherStore(StoredObjects objects) throws IOException {
        var file = new DataDirectoryLayout(dataDirectory).storeId();
        var uid =
                objects.readAll("namespaces/", null).stream()
                        .filter(namespace ->
                                Json.text(namespace, "metadata", "name").equals("kube-system"))
                        .map(namespace -> Json.text(namespace, "metadata", "uid"))
                        .findFirst();
        if (uid.isPresent() && Files.exists(file) && !StoreIdentity.isRecorded(uid.get(), file)) {
            DurableFiles.delete(file);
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
