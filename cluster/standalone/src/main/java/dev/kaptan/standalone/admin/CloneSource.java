package dev.kaptan.standalone.admin;

import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.snapshot.NewClusterIdentity;
import dev.kaptan.standalone.snapshot.SavedCluster;
import dev.kaptan.standalone.snapshot.SnapshotRestorer;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * The export that {@code up --from} starts a new cluster from.
 *
 * @param passphrase null if it has none
 */
public record CloneSource(
        Path file, SavedCluster saved, SnapshotManifest manifest, @Nullable String passphrase) {
    /**
     * Makes all checks, and changes nothing.
     *
     * @param passphrase is asked only if the file has one
     */
    public static CloneSource read(
            Path file,
            IOSupplier<String> passphrase,
            boolean shareVolumes,
            ClusterHandle cluster,
            Map<ClusterSetting, String> flags)
            throws IOException {
        requireNew(cluster);
        var archive = SnapshotFile.open(file);
        var manifest = archive.requireExport();
        var config =
                ClusterConfig.DEFAULTS
                        .with(NewClusterIdentity.portableOptions(manifest))
                        .with(flags);
        requireCompatible(manifest, config);
        var saved = SavedCluster.read(archive);
        var source = new CloneSource(file, saved, manifest, saved.unlock(passphrase));
        if (!shareVolumes && !ClusterMetadata.SIMULATED.equals(config.get(ClusterSetting.ENGINE))) {
            saved.requireOwnVolumes(cluster.directory());
        }
        return source;
    }

    /** An interrupted attempt has left no store, and can be repeated. */
    private static void requireNew(ClusterHandle cluster) throws IOException {
        var layout = cluster.layout();
        if (layout.hasStore()
                || Files.exists(layout.storeCreated())
                || Files.exists(layout.kubeconfig())) {
            throw new UserException(
                    "%s already contains a cluster: start it with %s, or choose another --name"
                            .formatted(cluster.directory(), cluster.command("up")));
        }
    }

    private static void requireCompatible(SnapshotManifest manifest, ClusterConfig config) {
        int nodes = config.number(ClusterSetting.NODES);
        if (nodes < manifest.nodes() || (nodes > 1 && manifest.nodeName() != null)) {
            throw new UserException(
                    "the file has the nodes %s: omit --nodes".formatted(manifest.nodeNames()));
        }
        if (!manifest.family()
                .toString()
                .equals(Objects.requireNonNullElse(config.get(ClusterSetting.IP_FAMILY), "ipv4"))) {
            throw new UserException(
                    "the file has the IP family %s: omit --ip-family".formatted(manifest.family()));
        }
        if (config.isSet(ClusterSetting.ETCD_SERVERS)) {
            throw new UserException("--from and --etcd-servers are mutually exclusive");
        }
    }

    /** Returns the saved engine if the clone takes it, and otherwise null. */
    @Nullable String engine() {
        return NewClusterIdentity.portableOptions(manifest).get(ClusterSetting.ENGINE);
    }

    /** Creates the clone's data directory, which then starts like any other. */
    void create(ClusterHandle cluster, Map<ClusterSetting, String> flags)
            throws IOException, InterruptedException {
        try (var _ = Platform.current().createPrivateFiles();
                var held = DataDirectory.open(cluster.directory())) {
            requireNew(cluster);
            new NewClusterIdentity(held.path(), cluster.name()).create(manifest, flags);
            var result =
                    new SnapshotRestorer(held.path())
                            .replace(saved, manifest, _ -> 1, "kaptan-" + UUID.randomUUID());
            new StoreTopology(held.path()).record(1);
            result.notes().forEach(System.out::println);
            NewClusterIdentity.omittedOptions(manifest, flags.keySet())
                    .forEach(System.out::println);
        }
    }

    /**
     * Copies the file into a cluster's container, and returns the arguments that name it. {@link
     * #read} has checked its volumes.
     */
    List<String> forward(ContainerCluster container) throws IOException, InterruptedException {
        var staged = container.stage(file);
        try (var content = Files.newInputStream(file)) {
            container.upload(content, staged);
        }
        return passphrase == null
                ? List.of("--from=" + staged, SavedCluster.SHARE_FLAG)
                : List.of(
                        "--from=" + staged,
                        SavedCluster.SHARE_FLAG,
                        container.stagePassphrase(passphrase));
    }
}
