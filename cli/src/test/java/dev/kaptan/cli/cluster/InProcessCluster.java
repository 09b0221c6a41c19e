package dev.kaptan.cli.cluster;

import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.run.ClusterProcess;
import dev.kaptan.standalone.run.status.StartupReport;
import dev.kaptan.standalone.supervisor.ControlSocket;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A {@link TestCluster} in the test's JVM. Its factories return once it accepts Pods. */
public final class InProcessCluster implements TestCluster {

    private static final long TIMEOUT_SECONDS = 900;

    private final ClusterOptions options;
    private final Cleanups running = new Cleanups();
    private @Nullable ScriptedComponents scripted;
    private ClusterProcess process;
    private CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);
    private KubernetesClient client;

    /** Creates objects before the controllers, the scheduler and the node start. */
    public interface DataSeeder {
        /**
         * @param kubeconfig the admin kubeconfig
         */
        void seed(URI server, Path kubeconfig) throws Exception;
    }

    private InProcessCluster(ClusterOptions options) {
        this.options = options;
    }

    /**
     * Runs all of {@code ./kaptan up --engine simulated}, including its control socket and its
     * manifest directory. The cluster can be stopped and started again on the same data.
     */
    public static InProcessCluster simulated(Path directory, int nodes) throws Exception {
        DataDirectoryMarker.claim(directory);
        var cluster =
                new InProcessCluster(
                        FreePorts.options(
                                directory, nodes, EngineSelector.of(directory, "simulated")));
        cluster.start();
        return cluster;
    }

    /** Like {@link #simulated(Path, int)}, with one node and {@code --ip-family}. */
    static InProcessCluster simulated(Path directory, ClusterIpFamily family) throws Exception {
        DataDirectoryMarker.claim(directory);
        var free = FreePorts.options(directory, 1, EngineSelector.of(directory, "simulated"));
        var cluster =
                new InProcessCluster(
                        new ClusterOptions(
                                directory,
                                free.port(),
                                free.statePort(),
                                1,
                                1,
                                free.engine(),
                                new ServiceNetwork(free.services().services(), family),
                                null));
        cluster.start();
        return cluster;
    }

    /**
     * Runs only the components, with one node.
     *
     * @param script the behavior of the containers
     */
    public static InProcessCluster scripted(Path directory, ContainerScript script)
            throws Exception {
        return scripted(directory, script, Map.of(), starting -> starting.components.start());
    }

    /** Runs only the components; the API server has objects before the others start. */
    public static InProcessCluster scripted(
            Path directory, ContainerScript script, DataSeeder seeder) throws Exception {
        return scripted(
                directory,
                script,
                Map.of(),
                starting -> {
                    starting.startApiServer();
                    seeder.seed(
                            URI.create(starting.settings.options().server()),
                            starting.settings.pki().kubeconfig("kubeconfig"));
                    starting.components.start();
                });
    }

    /**
     * @param properties of the services, as a user's environment variables would set them
     */
    static InProcessCluster scripted(
            Path directory,
            ContainerScript script,
            Map<String, Object> properties,
            ScriptedComponents.Startup startup)
            throws Exception {
        var cluster = assemble(directory, script, properties);
        startup.run(cluster.scripted);
        TestCluster.await("a node and an account for Pods", cluster::acceptsPods, ready -> ready);
        return cluster;
    }

    /** Runs only the store and the API server. */
    static InProcessCluster apiServer(Path directory) throws IOException {
        var cluster = assemble(directory, ContainerScript.runningForever(), Map.of());
        cluster.scripted.startApiServer();
        return cluster;
    }

    private static InProcessCluster assemble(
            Path directory, ContainerScript script, Map<String, Object> properties)
            throws IOException {
        var options = FreePorts.options(directory, 1, new NodeEngine.Docker("unix:///unused.sock"));
        var cluster = new InProcessCluster(options);
        cluster.scripted = new ScriptedComponents(options, script, properties, cluster.running);
        cluster.connect();
        return cluster;
    }

    /** Starts a {@link #simulated} cluster that is not running. */
    public void start() throws Exception {
        var ready = new CompletableFuture<Void>();
        process = new ClusterProcess(options);
        ended =
                CompletableFuture.runAsync(
                        () -> {
                            try {
                                process.run((pki, readiness) -> {
                                    new StartupReport()
                                            .announce(
                                                    options.dataDirectory(),
                                                    options.store(pki),
                                                    false);
                                    ready.complete(null);
                                });
                            } catch (Exception | Error e) {
                                if (!ready.completeExceptionally(e)) {
                                    throw new IllegalStateException(
                                            "the cluster failed after its start", e);
                                }
                            }
                        },
                        task -> Thread.ofPlatform().name("local-cluster").start(task));
        ready.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        running.add(process::stop);
        connect();
        TestCluster.await("ready nodes", this::readyNodes, count -> count == options.nodes());
    }

    private void connect() {
        client = running.own(ApiClientFactory.client(kubeconfig()));
    }

    private boolean acceptsPods() {
        return client.nodes().withName("node-1").get() != null
                && client.serviceAccounts().inNamespace("default").withName("default").get()
                        != null;
    }

    private long readyNodes() {
        return client.nodes().list().getItems().stream()
                .flatMap(node -> node.getStatus().getConditions().stream())
                .filter(each -> each.getType().equals("Ready"))
                .filter(each -> each.getStatus().equals("True"))
                .count();
    }

    /** Stops the cluster, and fails if it had failed since its start. */
    public void stop() {
        running.close();
        ended.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Returns the components, for tests that restart one or inspect its state. */
    public ScriptedComponents scripted() {
        return Objects.requireNonNull(scripted, "the cluster's containers are not scripted");
    }

    /** Sends a request as the CLI does; returns an exit code and the message on two lines. */
    public String sendRequest(String request) throws IOException {
        var socket =
                new ControlSocket(new DataDirectoryLayout(options.dataDirectory()).clusterSocket());
        try {
            return "0\n" + socket.call(request.split(" ", 2)).getFirst() + "\n";
        } catch (IllegalArgumentException rejected) {
            return "1\nkaptan: " + rejected.getMessage() + "\n";
        }
    }

    public KubernetesClient client() {
        return client;
    }

    public KubernetesClient openAdminClient() {
        return process.openAdminClient();
    }

    public ClusterOptions options() {
        return options;
    }

    @Override
    public Path dataDirectory() {
        return options.dataDirectory();
    }

    @Override
    public URI server() {
        return URI.create(options.server());
    }

    @Override
    public void close() {
        stop();
    }
}
