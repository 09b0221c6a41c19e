package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.RootCause;
import dev.kaptan.standalone.admin.DoctorChecks;
import dev.kaptan.standalone.admin.Requirement;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.admin.container.OuterEngineSelector;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterLauncher;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.standalone.supervisor.ClusterState;
import dev.kaptan.standalone.supervisor.SupervisorClient;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Starts a cluster in the background and waits until it is ready. */
@Command(
        name = "up",
        description = {
            "Create or start a cluster and wait until it is ready.",
            "The options are saved in config.yaml in the data directory, and later starts use them."
                + " The value none resets an option. If the cluster runs with other options, it"
                + " restarts while its Pods keep running. A supervisor restarts the cluster if it"
                + " crashes or stops responding."
        },
        footer = {
            "  kaptan up",
            "  kaptan up --engine simulated --nodes 3",
            "  kaptan up --config kind.yaml",
            "  kaptan up --name staging --manifests ./deploy",
            "  kaptan up --name test-1 --from prepared.kaptan"
        },
        modelTransformer = ConfigFlags.class)
final class UpCommand implements Callable<Integer> {

    @Mixin private StartOptions options;

    @SuppressWarnings("UnusedVariable")
    @Mixin
    private ClusterFileOption file = new ClusterFileOption();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Create the cluster as a clone of one that kaptan snapshot export has saved")
    private @Nullable Path from;

    @Option(
            names = "--require",
            split = ",",
            paramLabel = "WHAT",
            description =
                    "Fail unless every node enforces these: limits, network-policy. It is not"
                            + " saved")
    private List<String> required = List.of();

    @Mixin private PassphraseOptions passphrase = new PassphraseOptions();

    @Mixin private SharedVolumeOptions sharing = new SharedVolumeOptions();

    UpCommand() {
        this(new StartOptions());
    }

    UpCommand(StartOptions options) {
        this.options = options;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var requirements = required.stream().map(Requirement::parse).toList();
        if (!requirements.isEmpty() && options.isForeground()) {
            throw new UserException("--require cannot be combined with --foreground");
        }
        int code = options.withSteps(this::up);
        if (code == 0 && !requirements.isEmpty()) {
            var saved = new ConfigFile(options.cluster().directory()).readIfMarked();
            try (var client = ApiClientFactory.client(options.cluster().layout().kubeconfig())) {
                var nodes = ClusterReadiness.of(client.nodes().list().getItems()).nodes();
                requirements.forEach(each -> each.check(saved, nodes));
            }
        }
        return code;
    }

    int up() throws IOException, InterruptedException {
        var cluster = options.cluster();
        if (cluster.isJoinedNode()) {
            throw new UserException(
                    "this host is a node of another cluster: %s starts it, and %s leaves that cluster"
                            .formatted(cluster.command("join"), cluster.command("reset")));
        }
        var source =
                from == null
                        ? null
                        : CloneSource.read(from, passphrase, sharing, cluster, options.settings());
        var engine = requestedEngine(cluster);
        if (source != null
                && source.engine() != null
                && !options.settings().containsKey(ClusterSetting.ENGINE)) {
            engine = source.engine();
        }
        var outerEngine = new OuterEngineSelector(cluster).select(engine);
        if (outerEngine != null) {
            return upInContainer(cluster, outerEngine, source);
        }
        if (engine == null && !cluster.exists()) {
            DoctorChecks.unusedDocker(cluster).ifPresent(System.out::println);
        }
        if (source != null) {
            source.create(cluster, options.settings());
        }
        var state = new ClusterLauncher(cluster, System.out).stateBeforeStart();
        if (state.isStopped()) {
            return options.start(ClusterProcessRole.CLUSTER, ready -> nextSteps(cluster, ready));
        }
        return join(cluster, state);
    }

    /** Reads only the manifest, so that it asks for no passphrase. */
    boolean clonesSimulatedCluster() throws IOException {
        return from != null
                && ClusterMetadata.SIMULATED.equals(
                        SnapshotFile.open(from)
                                .requireExport()
                                .options()
                                .get(ClusterSetting.ENGINE.key()));
    }

    private @Nullable String requestedEngine(ClusterHandle cluster) throws IOException {
        var flag = options.settings().get(ClusterSetting.ENGINE);
        if (flag != null) {
            return flag.equals(ClusterConfig.NONE) ? null : flag;
        }
        // An existing cluster has chosen its place.
        return cluster.exists()
                ? null
                : new ConfigFile(cluster.directory()).readIfMarked().get(ClusterSetting.ENGINE);
    }

    private int upInContainer(ClusterHandle cluster, String engine, @Nullable CloneSource source)
            throws IOException, InterruptedException {
        try (var container = new ContainerCluster(cluster, engine)) {
            if (source == null && container.isRunning() && options.steps().changeOptions()) {
                return restart();
            }
            int code =
                    container.up(
                            options.config(),
                            options.settings().keySet(),
                            () -> source == null ? List.of() : source.forward(container));
            if (code == 0 && options.isForeground()) {
                var stop = new StopSignal();
                stop.installShutdownHook();
                try {
                    stop.await();
                    return container.down(false);
                } finally {
                    stop.markStopped();
                }
            }
            return code;
        }
    }

    private int restart() throws IOException, InterruptedException {
        System.out.println("Restarting Kaptan with the changed options. Its Pods keep running.");
        return new RestartCommand(options).restart();
    }

    private int join(ClusterHandle cluster, ClusterState state)
            throws IOException, InterruptedException {
        if (state.role() == ClusterProcessRole.STORE) {
            throw new UserException(
                    "only the store is running on %s (%s): %s stops it"
                            .formatted(
                                    cluster.directory(),
                                    state.describeProcess(),
                                    cluster.command("down")));
        }
        switch (state.phase()) {
            case PAUSED -> ResumeCommand.resume(cluster);
            case STOPPING ->
                    throw new UserException("another command is stopping Kaptan");
            case STARTING, RESTARTING -> new ClusterLauncher(cluster, System.out).awaitReady();
            case RUNNING, STOPPED -> {
                cluster.awaitRequests(System.out); // the API is down while a snapshot is loaded
                if (options.steps().changeOptions()) {
                    return restart();
                }
                requireWorking(cluster);
                System.out.printf(
                        "Kaptan is already running (%s). KUBECONFIG=%s; open the web UI with:"
                                + " %s; stop it with: %s%n",
                        state.describeProcess(),
                        cluster.layout().kubeconfig(),
                        cluster.command("ui"),
                        cluster.command("down"));
            }
        }
        return options.steps().changeOptions() ? restart() : 0;
    }

    /** Repeating a start that has failed because of a node or a key must not make it succeed. */
    private static void requireWorking(ClusterHandle cluster) throws IOException {
        var layout = cluster.layout();
        try (var client = ApiClientFactory.client(layout.kubeconfig())) {
            var failure =
                    ClusterReadiness.of(client.nodes().list().getItems())
                            .failure(DataDirectoryLayout.children(layout.nodeDirectories()))
                            .or(() -> ClusterReadiness.keyFailure(client));
            if (failure.isPresent()) {
                throw new StartupException(failure.get(), null);
            }
        } catch (KubernetesClientException e) {
            throw new StartupException(
                    ClusterReadiness.NOT_READY
                            + "its API server does not respond: "
                            + RootCause.message(e),
                    e);
        }
    }

    private static String nextSteps(ClusterHandle cluster, SupervisorClient.Ready ready) {
        return """

          eval "$(%s)"      # sets KUBECONFIG
          kubectl create deployment hello --image=kaptan.dev/hello:1 --replicas=3
          kubectl get pods -o wide
          %s

        Stop it with %s, or delete it with %s.\
        """
                .formatted(
                        cluster.command("env"),
                        browserHint(cluster, ready),
                        cluster.command("down"),
                        cluster.command("reset"));
    }

    private static String browserHint(ClusterHandle cluster, SupervisorClient.Ready ready) {
        if (cluster.isSimulated()) {
            return "# simulated Pods serve no traffic";
        }
        return ready.servicesWork()
                ? "kubectl expose deployment hello --port 80 --type LoadBalancer  # kubectl get"
                        + " service: its EXTERNAL-IP opens in a browser"
                : "kubectl port-forward deployment/hello 8080:80                  #"
                        + " http://localhost:8080 opens in a browser";
    }
}
