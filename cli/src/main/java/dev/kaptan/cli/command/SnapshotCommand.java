package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.lifecycle.ClusterHandle;
import dev.kaptan.standalone.lifecycle.ClusterProcessRole;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.store.StoreSnapshotRepository;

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
            "A snapshot can be loaded any number of times, whether the cluster is running or not."
        },
        footer = {
            "  kaptan snapshot save clean",
            "  kaptan snapshot load clean",
            "  kaptan snapshot list"
        })
public final class SnapshotCommand implements Callable<Integer> {

    enum Action {
        SAVE,
        LOAD,
        LIST,
        DELETE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(index = "0", paramLabel = "save|load|list|delete", description = "What to do")
    private Action action = Action.LIST;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Name of the snapshot")
    private String name = "";

    @Option(names = "--without-volumes", description = "Save only the objects, and pause no Pod")
    private boolean withoutVolumes;

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException {
        var cluster = selector.cluster();
        cluster.requireNotJoined("holds the state");
        if (action != Action.LIST && name.isEmpty()) {
            throw new IllegalArgumentException(
                    "specify a name: kaptan snapshot " + action + " NAME");
        }
        DataDirectoryMarker.claimExisting(cluster.directory());
        if (!Files.exists(cluster.layout().snapshots())) {
            cluster.require(cluster.layout().pki());
        }
        boolean usesStore = action == Action.SAVE || action == Action.LOAD;
        System.out.println(
                usesStore && !cluster.state().isStopped()
                        ? inCluster(cluster)
                        : onDisk(cluster.directory()));
        return 0;
    }

    private String inCluster(ClusterHandle cluster) throws IOException {
        if (cluster.requireRunning().role() == ClusterProcessRole.STORE) {
            throw new IllegalArgumentException(
                    "only the store is running: " + cluster.command("down") + " stops it");
        }
        return cluster.request(
                action == Action.SAVE && withoutVolumes ? "save-objects" : action.toString(), name);
    }

    private String onDisk(Path directory) throws IOException {
        var snapshots = new StoreSnapshotRepository(directory);
        try (var _ = Platform.current().createPrivateFiles()) {
            return switch (action) {
                case LIST -> snapshots.list();
                case DELETE -> snapshots.delete(name);
                case SAVE -> snapshots.save(name, !withoutVolumes);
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
