package dev.kaptan.cli.cluster;

import dev.kaptan.cli.command.RunClusterCommand;
import dev.kaptan.standalone.api.ApiClientFactory;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.control.ControlSocket;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.process.ClusterProcess;
import dev.kaptan.standalone.supervisor.SupervisorClient;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs the equivalent of {@code ./kaptan up --engine simulated} in the test's JVM. It can be
 * stopped and restarted on the same data directory.
 */
public final class LocalCluster implements AutoCloseable {

    private static final long TIMEOUT_SECONDS = 900;

    private final ClusterOptions options;
    private ClusterProcess process;
    private CompletableFuture<Void> ended;
    private KubernetesClient client;

    private LocalCluster(ClusterOptions options) throws Exception {
        this.options = options;
        start();
    }

    public static LocalCluster start(Path directory, int nodes) throws Exception {
        DataDirectoryMarker.claim(directory);
        return new LocalCluster(
                FreePorts.options(directory, nodes, EngineSelector.of(directory, "simulated")));
    }

    public void start() throws Exception {
        var ready = new CompletableFuture<Void>();
        process = new ClusterProcess(options);
        ended =
                CompletableFuture.runAsync(
                        () -> {
                            try {
                                process.run((pki, readiness) -> {
                                    RunClusterCommand.announce(
                                            options,
                                            options.store(pki),
                                            new SupervisorClient.Ready("ready", false));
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
        client = ApiClientFactory.client(options.dataDirectory().resolve("kubeconfig"));
        InMemoryCluster.await("ready nodes", this::readyNodes, count -> count == options.nodes());
    }

    /** A request may time out on a busy host; the next poll retries. */
    private int readyNodes() {
        try {
            return (int)
                    client.nodes().list().getItems().stream()
                            .flatMap(node -> node.getStatus().getConditions().stream())
                            .filter(each -> each.getType().equals("Ready"))
                            .filter(each -> each.getStatus().equals("True"))
                            .count();
        } catch (KubernetesClientException late) {
            return -1;
        }
    }

    public void stop() throws Exception {
        client.close();
        process.stop();
        ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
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
    public void close() throws Exception {
        stop();
    }
}
