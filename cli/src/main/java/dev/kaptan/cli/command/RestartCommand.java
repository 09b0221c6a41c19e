package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.standalone.admin.RestartPermit;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.config.ClusterNetworkSelector;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.platform.BootService;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterLauncher;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.standalone.supervisor.ClusterState;
import dev.kaptan.standalone.supervisor.ClusterStopper;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** Stops and starts a cluster or a joined node while its Pods keep running. */
@Command(
        name = "restart",
        description = {
            "Restart a cluster or a joined node while its Pods keep running.",
            "Use it after an upgrade, or to change options. It takes the options of up."
                    + " Control plane nodes wait for each other."
        },
        footer = {"  kaptan restart", "  kaptan restart --nodes 3"},
        modelTransformer = ConfigFlags.class)
final class RestartCommand implements Callable<Integer> {

    @Mixin private StartOptions options;

    @SuppressWarnings("UnusedVariable")
    @Mixin
    private ClusterFileOption file = new ClusterFileOption();

    @Option(
            names = "--force",
            description =
                    "Restart even if the store loses its quorum or the versions of the nodes do not"
                            + " fit")
    private boolean force;

    RestartCommand() {
        this(new StartOptions());
    }

    RestartCommand(StartOptions options) {
        this.options = options;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.withSteps(this::restart);
    }

    int restart() throws IOException, InterruptedException {
        var cluster = options.cluster();
        cluster.require(
                cluster.isJoinedNode() ? cluster.layout().membership() : cluster.layout().pki());
        requireApplicableOptions(cluster);
        var previous = new ConfigFile(cluster.directory()).read();
        var config = options.config();
        var outerEngine = cluster.outerEngine();
        if (outerEngine != null) {
            try (var container = new ContainerCluster(cluster, outerEngine)) {
                int code = container.down(true);
                return code != 0
                        ? code
                        : start(
                                new UpCommand(options)::up,
                                () -> container.up(previous, Set.of(), List::of));
            }
        }
        if (config.isSet(
                ClusterSetting.IP_FAMILY)) { // refuses a change while the cluster still serves
            ClusterNetworkSelector.onThisHost(cluster.directory(), config);
        }
        var role = cluster.isJoinedNode() ? ClusterProcessRole.NODE : ClusterProcessRole.CLUSTER;
        var launcher = new ClusterLauncher(cluster, System.out);
        launcher.prepare(); // while the cluster still serves
        try (var permit = new RestartPermit(cluster, System.out::println)) {
            if (!force) {
                permit.acquire();
            }
            AutostartCommand.retarget(cluster);
            return restart(launcher, role, config, previous);
        }
    }

    private int restart(
            ClusterLauncher launcher,
            ClusterProcessRole role,
            ClusterConfig config,
            ClusterConfig previous)
            throws IOException, InterruptedException {
        var cluster = launcher.cluster();
        var service = cluster.bootService();
        if (service.isActive()) {
            // The service manager reacts to an exit by running the stop command, so it must
            // restart.
            return start(
                    () -> restart(service, cluster, config),
                    () -> restart(service, cluster, previous));
        }
        new ClusterStopper(cluster).stop(System.out::println);
        return start(
                () -> options.start(role, _ -> "Kaptan has restarted."),
                () -> {
                    if (cluster.state().phase() != ClusterState.Phase.RUNNING) {
                        new ClusterStopper(cluster).stop(System.out::println);
                        launcher.start(role, List.of());
                    }
                    return 0;
                });
    }

    /** Most options are checked only by the start, so a mistake must not leave the cluster down. */
    private int start(StartOptions.Start withNewOptions, StartOptions.Start withPreviousOptions)
            throws IOException, InterruptedException {
        if (options.settings().isEmpty() || options.isForeground()) {
            return withNewOptions.run();
        }
        try {
            if (withNewOptions.run() == 0) {
                return 0;
            }
        } catch (IllegalArgumentException rejected) {
            CommandErrors.print(rejected);
        }
        System.out.println("Keeping the previous options");
        withPreviousOptions.run();
        return 1;
    }

    private static int restart(BootService service, ClusterHandle cluster, ClusterConfig config)
            throws IOException, InterruptedException {
        new ConfigFile(cluster.directory()).write(config);
        try {
            service.restart();
        } catch (IOException failed) {
            var reason = new ClusterLauncher(cluster, System.out).lastFailure();
            throw new UserException(reason.orElse(failed.getMessage()), failed);
        }
        System.out.println("Kaptan has restarted.");
        return 0;
    }

    private void requireApplicableOptions(ClusterHandle cluster) {
        for (var setting : options.settings().keySet()) {
            if (cluster.isJoinedNode() && !RunNodeAgentCommand.SETTINGS.contains(setting)) {
                throw new UserException(
                        setting.flag() + " does not apply to a joined node");
            }
        }
    }
}
