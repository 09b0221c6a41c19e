package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.snapshot.SnapshotExporter;
import dev.kaptan.standalone.snapshot.StoreSnapshotRepository;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.state.client.StoreClient;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Saves and loads named snapshots of a cluster. For a running cluster, it delegates to the
 * cluster's process.
 */
@Command(
        name = "snapshot",
        description = {
            "Save and load named states of a cluster: its objects and its volumes.",
            "A snapshot can be loaded any number of times, whether the cluster is running or not.",
            "Export writes the current state to a file, from which kaptan up --from starts clones."
        },
        footer = {
            "  kaptan snapshot save clean",
            "  kaptan snapshot load clean",
            "  kaptan snapshot list",
            "  kaptan snapshot export prepared.kaptan --images"
        })
public final class SnapshotCommand implements Callable<Integer> {

    enum Action {
        SAVE,
        LOAD,
        LIST,
        DELETE,
        EXPORT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "save|load|list|delete|export",
            description = "What to do")
    private Action action = Action.LIST;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Name of the snapshot, or the file to export to")
    private String name = "";

    @Option(names = "--without-volumes", description = "Save only the objects, and pause no Pod")
    private boolean withoutVolumes;

    @Option(names = "--images", description = "Also export the images that the objects name")
    private boolean images;

    @Option(names = "--no-passphrase", description = "Export the Secrets unencrypted")
    private boolean noPassphrase;

    @Mixin private PassphraseOptions passphrase = new PassphraseOptions();

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        cluster.requireNotJoined("holds the state");
        if (action != Action.LIST && name.isEmpty()) {
            throw new UserException(
                    isExport()
                            ? "specify a file: kaptan snapshot export FILE"
                            : "specify a name: kaptan snapshot " + action + " NAME");
        }
        if (!isExport() && (images || noPassphrase || passphrase.hasFile())) {
            throw new UserException("--images and the passphrase apply only to export");
        }
        DataDirectoryMarker.claimExisting(cluster.directory());
        if (!Files.exists(cluster.layout().snapshots())) {
            cluster.require(cluster.layout().pki());
        }
        boolean usesStore = action == Action.SAVE || action == Action.LOAD;
        System.out.println(
                usesStore && !cluster.state().isStopped() ? inCluster(cluster) : onDisk(cluster));
        return 0;
    }

    boolean isExport() {
        return action == Action.EXPORT;
    }

    /** Returns null if the user has declined one. */
    @Nullable String readPassphrase() throws IOException {
        if (noPassphrase && passphrase.hasFile()) {
            throw new UserException(
                    "--no-passphrase and --passphrase-file are mutually exclusive");
        }
        return noPassphrase ? null : passphrase.read(true);
    }

    private String export(ClusterHandle cluster) throws IOException, InterruptedException {
        var directory = cluster.directory();
        if (EtcdOptions.endpoints(new ConfigFile(directory).read()) != null) {
            throw new UserException(
                    "this cluster uses an external etcd, which cannot be exported");
        }
        var exporter =
                new SnapshotExporter(
                        directory,
                        readPassphrase(),
                        images ? ImageCommand.runningEngine(cluster) : null);
        if (cluster.state().isStopped()) {
            try (var _ = DataDirectory.open(directory)) {
                return exporter.export(Path.of(name), null, !withoutVolumes);
            }
        }
        cluster.requireRunning();
        try (var store = StoreClient.of(new StoreEndpointsFile(directory).read())) {
            return exporter.export(Path.of(name), store, !withoutVolumes);
        }
    }

    private String inCluster(ClusterHandle cluster) throws IOException {
        if (cluster.requireRunning().role() == ClusterProcessRole.STORE) {
            throw new UserException(
                    "only the store is running: " + cluster.command("down") + " stops it");
        }
        return cluster.request(
                action == Action.SAVE && withoutVolumes ? "save-objects" : action.toString(), name);
    }

    private String onDisk(ClusterHandle cluster) throws IOException, InterruptedException {
        var directory = cluster.directory();
        var snapshots = new StoreSnapshotRepository(directory);
        try (var _ = Platform.current().createPrivateFiles()) {
            return switch (action) {
                case LIST -> snapshots.list();
                case DELETE -> snapshots.delete(name);
                case SAVE -> snapshots.save(name, null, !withoutVolumes, System.err::println);
                case EXPORT -> export(cluster);
                case LOAD -> load(directory, snapshots);
            };
        }
    }

    private String load(Path directory, StoreSnapshotRepository snapshots) throws IOException {
        ControlPlaneConfig.requireSingleNode(directory, "cannot load a snapshot");
        try (var _ = DataDirectory.open(directory)) {
            return snapshots.load(name);
        }
    }
}
