package dev.kaptan.standalone.admin;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.ClusterImages;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.snapshot.SnapshotExporter;
import dev.kaptan.standalone.snapshot.StoreSnapshotRepository;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.state.client.StoreClient;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The named snapshots and the exports of a cluster. A running cluster saves and loads them itself.
 * Each method returns a message for the user.
 */
public final class ClusterSnapshots {
    private final ClusterHandle cluster;
    private final StoreSnapshotRepository repository;

    /**
     * @throws UserException if there is no cluster, or this host is only one of its nodes
     */
    public ClusterSnapshots(ClusterHandle cluster) throws IOException {
        cluster.requireNotJoined("holds the state");
        DataDirectoryMarker.claimExisting(cluster.directory());
        if (!Files.exists(cluster.layout().snapshots())) {
            cluster.require(cluster.layout().pki());
        }
        this.cluster = cluster;
        repository = new StoreSnapshotRepository(cluster.directory());
    }

    public String list() throws IOException {
        return repository.list();
    }

    public String delete(String name) throws IOException, InterruptedException {
        return repository.delete(name);
    }

    /** The built-in store of such a cluster is what a migration has left. */
    private void requireBuiltInStore() throws IOException {
        if (EtcdOptions.endpoints(new ConfigFile(cluster.directory()).read()) != null) {
            throw new UserException(
                    "this cluster uses an external etcd: save it with kaptan backup");
        }
    }

    public String save(String name, boolean withVolumes) throws IOException, InterruptedException {
        requireBuiltInStore();
        return cluster.state().isStopped()
                ? repository.save(name, null, withVolumes, System.err::println)
                : request(withVolumes ? "save" : "save-objects", name);
    }

    public String deleteReplaced() throws IOException {
        return repository.deleteReplaced();
    }

    /**
     * @param discard whether to delete the state that the snapshot replaces
     */
    public String load(String name, boolean discard) throws IOException {
        requireBuiltInStore();
        if (!cluster.state().isStopped()) {
            return request(discard ? "load-and-discard" : "load", name);
        }
        ControlPlaneConfig.requireSingleNode(cluster.directory(), "cannot load a snapshot");
        try (var _ = DataDirectory.open(cluster.directory())) {
            return repository.load(name, 0, discard);
        }
    }

    private String request(String action, String name) throws IOException {
        if (cluster.requireRunning().role() == ClusterProcessRole.STORE) {
            throw new UserException(
                    "only the store is running: " + cluster.command("down") + " stops it");
        }
        return cluster.request(action, name);
    }

    /**
     * @param passphrase returns null to leave the Secrets readable
     */
    public String export(
            Path file,
            IOSupplier<@Nullable String> passphrase,
            boolean withImages,
            boolean withVolumes)
            throws IOException, InterruptedException {
        requireBuiltInStore();
        var directory = cluster.directory();
        var exporter =
                new SnapshotExporter(
                        directory,
                        passphrase.get(),
                        withImages ? ClusterImages.runningEngine(cluster) : null);
        if (cluster.state().isStopped()) {
            try (var _ = DataDirectory.open(directory)) {
                return exporter.export(file, null, withVolumes);
            }
        }
        cluster.requireRunning();
        try (var store = StoreClient.of(new StoreEndpointsFile(directory).read())) {
            return exporter.export(file, store, withVolumes);
        }
    }
}
