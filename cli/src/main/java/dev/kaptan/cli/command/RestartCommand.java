package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.standalone.container.ContainerCluster;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.lifecycle.ClusterHandle;
import dev.kaptan.standalone.lifecycle.ClusterLauncher;
import dev.kaptan.standalone.lifecycle.ClusterProcessRole;
import dev.kaptan.standalone.lifecycle.ClusterState;
import dev.kaptan.standalone.lifecycle.ClusterStopper;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

/** Stops and starts a cluster or a joined node while its Pods keep running. */
@Command(
        name = "restart",
        description = {
            "Restart a cluster or a joined node while its Pods keep running.",
            "Use it after an upgrade, or to change options. It takes the options of up."
        },
        footer = {"  kaptan restart", "  kaptan restart --nodes 3"},
        modelTransformer = ConfigFlags.class)
final class RestartCommand implements Callable<Integer> {

    @Mixin private StartOptions options = new StartOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = options.cluster();
        cluster.require(
                cluster.isJoinedNode() ? cluster.layout().membership() : cluster.layout().pki());
        requireApplicableOptions(cluster);
        var config = options.config();
        var outerEngine = cluster.outerEngine();
        if (outerEngine != null) {
            try (var container = new ContainerCluster(cluster, outerEngine)) {
                int code = container.down(true);
                return code == 0 ? new UpCommand(options).call() : code;
            }
        }
        var role = cluster.isJoinedNode() ? ClusterProcessRole.NODE : ClusterProcessRole.CLUSTER;
        new ClusterLauncher(cluster, System.out).prepare(role); // while the cluster still serves
        var service = cluster.bootService();
        if (service.isActive()) {
            // The service manager reacts to an exit by running the stop command, so it must
            // restart.
            new ConfigFile(cluster.directory()).write(config);
            service.restart();
            System.out.println("Kaptan has restarted.");
            return 0;
        }
        new ClusterStopper(cluster).stop(System.out::println);
        return start(cluster, role);
    }

    /** Most options are checked only by the start, so a mistake must not leave the cluster down. */
    private int start(ClusterHandle cluster, ClusterProcessRole role)
            throws IOException, InterruptedException {
        try {
            return options.start(role, _ -> "Kaptan has restarted.");
        } catch (IllegalArgumentException rejected) {
            if (options.settings().isEmpty() || options.isForeground()) {
                throw rejected;
            }
            System.err.println(ErrorMessageFormatter.of(rejected));
            if (cluster.state().phase() != ClusterState.Phase.RUNNING) {
                System.out.println("Starting with the previous options");
                new ClusterStopper(cluster).stop(System.out::println);
                new ClusterLauncher(cluster, System.out).start(role, List.of());
            }
            return 1;
        }
    }

    private void requireApplicableOptions(ClusterHandle cluster) {
        for (var setting : options.settings().keySet()) {
            if (cluster.isJoinedNode() && !RunNodeAgentCommand.SETTINGS.contains(setting)) {
                throw new IllegalArgumentException(
                        setting.flag() + " does not apply to a joined node");
            }
        }
    }
}
