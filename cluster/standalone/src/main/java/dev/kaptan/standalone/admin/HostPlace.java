package dev.kaptan.standalone.admin;

import dev.kaptan.agent.shutdown.HostShutdownDetector;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.RootCause;
import dev.kaptan.standalone.config.ClusterNetworkSelector;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.platform.BootService;
import dev.kaptan.standalone.run.LeftoverServiceRulesCleaner;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.snapshot.volumes.PodPauser;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterLauncher;
import dev.kaptan.standalone.supervisor.ClusterPauser;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.standalone.supervisor.ClusterState;
import dev.kaptan.standalone.supervisor.ClusterStopper;
import dev.kaptan.standalone.supervisor.SupervisorClient;
import dev.kaptan.standalone.supervisor.install.CacheTrainer;

import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/** A cluster whose processes run directly on this host. */
sealed class HostPlace implements ClusterPlace permits RootlessPlace {
    final ClusterHandle cluster;

    HostPlace(ClusterHandle cluster) {
        this.cluster = cluster;
    }

    static HostPlace of(ClusterHandle cluster) {
        return RootlessPlace.appliesTo(cluster)
                ? new RootlessPlace(cluster)
                : new HostPlace(cluster);
    }

    @Override
    public OptionalInt forward(PendingCommand command) throws IOException, InterruptedException {
        return OptionalInt.empty();
    }

    /** Frees what a stopped cluster holds besides its Pods and its packet rules. */
    void release() throws IOException, InterruptedException {}

    @Override
    public int start(StartRequest request) throws IOException, InterruptedException {
        if (request.engine() == null && !cluster.exists()) {
            DoctorChecks.unusedDocker(cluster).ifPresent(System.out::println);
        }
        var source = request.source();
        if (source != null) {
            source.create(cluster, request.flags().settings());
        }
        var state = new ClusterLauncher(cluster, System.out).stateBeforeStart();
        return state.isStopped()
                ? request.launch(ClusterProcessRole.CLUSTER, this::nextSteps)
                : join(request, state);
    }

    private int join(StartRequest request, ClusterState state)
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
            case PAUSED -> new ClusterPauser(cluster).resume(System.out);
            case STOPPING -> throw new UserException("another command is stopping Kaptan");
            case STARTING, RESTARTING -> new ClusterLauncher(cluster, System.out).awaitReady();
            case RUNNING, STOPPED -> {
                cluster.awaitRequests(System.out); // the API is down while a snapshot is loaded
                if (request.changesOptions()) {
                    return restartForOptions(request);
                }
                requireWorking();
                System.out.printf(
                        "Kaptan is already running (%s). KUBECONFIG=%s; open the web UI with:"
                                + " %s; stop it with: %s%n",
                        state.describeProcess(),
                        cluster.layout().kubeconfig(),
                        cluster.command("ui"),
                        cluster.command("down"));
            }
        }
        return request.changesOptions() ? restartForOptions(request) : 0;
    }

    /** Repeating a start that has failed because of a node or a key must not make it succeed. */
    private void requireWorking() throws IOException {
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

    private String nextSteps(SupervisorClient.Ready ready) {
        return """

          eval "$(%s)"      # sets KUBECONFIG
          kubectl create deployment hello --image=kaptan.dev/hello:1 --replicas=3
          kubectl get pods -o wide
          %s

        Stop it with %s, or delete it with %s.\
        """
                .formatted(
                        cluster.command("env"),
                        browserHint(ready),
                        cluster.command("down"),
                        cluster.command("reset"));
    }

    private String browserHint(SupervisorClient.Ready ready) {
        if (cluster.isSimulated()) {
            return "# simulated Pods serve no traffic";
        }
        return ready.servicesWork()
                ? "kubectl expose deployment hello --port 80 --type LoadBalancer  # kubectl get"
                        + " service: its EXTERNAL-IP opens in a browser"
                : "kubectl port-forward deployment/hello 8080:80                  #"
                        + " http://localhost:8080 opens in a browser";
    }

    private int restartForOptions(StartRequest request) throws IOException, InterruptedException {
        System.out.println(StartRequest.RESTARTING);
        return restart(request, false);
    }

    @Override
    public int restart(StartRequest request, boolean force)
            throws IOException, InterruptedException {
        var previous = request.requireRestartable();
        var config = request.flags().resolve();
        if (config.isSet(ClusterSetting.IP_FAMILY)) {
            // Refuses a change while the cluster still serves.
            ClusterNetworkSelector.onThisHost(cluster.directory(), config);
        }
        var role = cluster.isJoinedNode() ? ClusterProcessRole.NODE : ClusterProcessRole.CLUSTER;
        var launcher = new ClusterLauncher(cluster, System.out);
        launcher.prepare(); // while the cluster still serves
        try (var permit = new RestartPermit(cluster, System.out::println)) {
            if (!force) {
                permit.acquire();
            }
            Autostart.retarget(cluster);
            var service = cluster.bootService();
            if (service.isActive()) {
                // The service manager reacts to an exit by running the stop command, so it must
                // restart.
                return request.startOrRevert(
                        () -> restart(service, config), () -> restart(service, previous));
            }
            new ClusterStopper(cluster).stop(System.out::println);
            return request.startOrRevert(
                    () -> request.launch(role, _ -> "Kaptan has restarted."),
                    () -> {
                        if (cluster.state().phase() != ClusterState.Phase.RUNNING) {
                            new ClusterStopper(cluster).stop(System.out::println);
                            launcher.start(role, List.of());
                        }
                        return 0;
                    });
        }
    }

    private int restart(BootService service, ClusterConfig config)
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

    @Override
    public int stop(boolean keepPods) throws IOException, InterruptedException {
        new CacheTrainer(cluster.installation()).stopBackground();
        boolean stopped =
                keepPods
                        ? new ClusterStopper(cluster).stop(System.out::println)
                        : stopPodsAndServices();
        // The boot service asks to keep the Pods, which no shutdown of the host allows.
        boolean kept = keepPods && !HostShutdownDetector.bySystemd();
        if (!kept) {
            stopPods(); // also those of a cluster that has crashed
        }
        if (!stopped) {
            System.out.println("Kaptan is not running.");
        } else if (kept && !cluster.isSimulated()) {
            System.out.printf(
                    "Kaptan has stopped. Its Pods keep running: %s stops them.%n",
                    cluster.command("down"));
        } else {
            System.out.println("Kaptan has stopped.");
        }
        return 0;
    }

    /**
     * Stops the Pods before the services, because their hooks may need DNS and the API.
     *
     * @return false if the cluster was not running
     */
    private boolean stopPodsAndServices() throws IOException, InterruptedException {
        try (var markers = new Cleanups()) {
            try {
                if (!cluster.state().isStopped() && cluster.exists() && !cluster.isSimulated()) {
                    stopServedPods(markers);
                }
            } catch (IOException | RuntimeException e) {
                // The services must stop anyway. The next attempt reports what still fails.
            }
            return new ClusterStopper(cluster).stop(System.out::println);
        }
    }

    private void stopServedPods(Cleanups markers) throws IOException, InterruptedException {
        new ClusterPauser(cluster).resumeIfPaused();
        new PodPauser(cluster.layout()).resume();
        var engine = EngineSelector.forRemoval(cluster.directory(), null);
        if (engine.mayBeRunning() && !cluster.layout().podUids().isEmpty()) {
            var nodes = StoppedNodeCleaner.allIn(cluster.directory());
            nodes.forEach(node -> markers.add(node.stopMarker()::clear));
            System.out.println("Stopping the Pods, each within its grace period");
            StoppedNodeCleaner.stopServedPods(engine, nodes);
        }
    }

    /**
     * Stops what a stopped cluster has left running: its Pods and its embedded engine. Removes its
     * packet rules, which would keep its ports.
     *
     * @throws IOException if a Pod may still be running; the rules that isolate it then remain
     */
    void stopPods() throws IOException, InterruptedException {
        if (!cluster.exists() || cluster.isSimulated()) {
            release(); // a failed first start leaves its uplink
            return;
        }
        try (var _ = DataDirectory.open(cluster.directory())) {
            new PodPauser(cluster.layout()).resume();
            var engine = EngineSelector.forRemoval(cluster.directory(), null);
            try {
                if (engine.mayBeRunning()) {
                    StoppedNodeCleaner.stopPods(
                            engine, StoppedNodeCleaner.allIn(cluster.directory()));
                }
            } catch (ContainerRuntimeException e) {
                if (engine instanceof NodeEngine.Docker) {
                    throw new IOException(
                            "the cluster has stopped, but not its Pods: " + e.getMessage(), e);
                }
                System.err.println("kaptan: killing the containers: " + e.getMessage());
            }
            if (engine instanceof NodeEngine.Embedded embedded) {
                EmbeddedEngine.shutDown(embedded.directory());
            }
            new LeftoverServiceRulesCleaner(cluster.directory(), List.of()).remove(engine);
            release();
        }
    }

    @Override
    public void remove(boolean force) throws IOException, InterruptedException {
        var dataDirectory = cluster.directory();
        var chosen = EngineSelector.forRemoval(dataDirectory, null);
        var nodes = StoppedNodeCleaner.allIn(dataDirectory);
        if (chosen instanceof NodeEngine.Docker) { // an embedded engine is removed as a whole
            StoppedNodeCleaner.removeFrom(chosen, nodes);
        }
        var services = ServiceCidrAllocator.of(dataDirectory);
        var ranges = services.release();
        if (chosen instanceof NodeEngine.Docker docker
                && !ClusterNetworkSelector.dockerRanges(services).contains(docker.podRange())) {
            removeNetwork(docker);
        }
        new LeftoverServiceRulesCleaner(dataDirectory, ranges).remove(chosen);
        var own = EngineSelector.directory(dataDirectory);
        if (chosen instanceof NodeEngine.Embedded || Files.exists(own)) {
            EmbeddedEngine.remove(own); // an engine that never ran has also reserved a Pod CIDR
        }
        for (var node : nodes) {
            node.deleteFiles();
        }
        release();
    }

    /** Removes a Docker network. Call only when resetting the last cluster that uses it. */
    private static void removeNetwork(NodeEngine.Docker engine) {
        var range = engine.podRange().toString();
        var settings = DockerSettings.of("reset", engine.host(), engine.network(), range);
        try (var runtime = DockerRuntime.of(settings)) {
            runtime.removeNetwork();
        } catch (ContainerRuntimeException e) {
            System.err.println("kaptan: failed to remove the Pod network: " + e.getMessage());
        }
    }

    @Override
    public String describeState() {
        var state = cluster.state();
        return state.role() == ClusterProcessRole.STORE
                ? "store"
                : state.phase().name().toLowerCase(Locale.ROOT);
    }
}
