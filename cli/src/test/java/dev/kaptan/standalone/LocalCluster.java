package dev.kaptan.standalone;

import dev.kaptan.standalone.datadir.DataFormat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import sun.misc.Signal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * What {@code ./kaptan up --engine simulated} starts, within the test's JVM. It can be stopped and
 * started again on its data directory.
 */
final class LocalCluster implements AutoCloseable {

    private static final long PATIENCE_SECONDS = 900;

    private final ClusterOptions options;
    private ClusterProcess process;
    private CompletableFuture<Void> ended;
    private KubernetesClient client;

    private LocalCluster(ClusterOptions options) throws Exception {
        this.options = options;
        start();
    }

    static LocalCluster start(Path directory, int nodes) throws Exception {
        DataFormat.claim(directory);
        var ports = SparePorts.find(nodes);
        return new LocalCluster(
                new ClusterOptions(
                        directory,
                        ports.api(),
                        ports.state(),
                        1,
                        nodes,
                        EngineChoice.of(directory, "simulated"),
                        ServiceNetwork.USUAL,
                        null));
    }

    void start() throws Exception {
        var ready = new CompletableFuture<Void>();
        process = new ClusterProcess(options);
        ended =
                CompletableFuture.runAsync(
                        () -> {
                            try {
                                process.run((pki, readiness) -> {
                                    RunCommand.announce(options, options.store(pki), "ready");
                                    ready.complete(null);
                                });
                            } catch (Exception | Error e) {
                                ready.completeExceptionally(e);
                            }
                        },
                        task -> Thread.ofPlatform().name("local-cluster").start(task));
        ready.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        client = ApiAccess.client(options.dataDirectory().resolve("kubeconfig"));
        MemoryCluster.await("ready nodes", this::readyNodes, count -> count == options.nodes());
    }

    /** A busy machine may answer too late; the next look decides. */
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

    void stop() throws Exception {
        client.close();
        process.stop();
        ended.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Hands over a request as the launcher does; returns the answer. */
    String ask(String request) throws IOException {
        var run = options.dataDirectory().resolve("run");
        var id = request.replaceAll("\\W", "-") + "-" + System.nanoTime();
        var answer = run.resolve("answer-" + id);
        Files.writeString(run.resolve("new-" + id), request + "\n");
        Files.move(run.resolve("new-" + id), run.resolve("request-" + id));
        Signal.raise(new Signal(ClusterRequests.SIGNAL));
        MemoryCluster.await(request, () -> Files.exists(answer), there -> there);
        return Files.readString(answer);
    }

    KubernetesClient client() {
        return client;
    }

    ClusterOptions options() {
        return options;
    }

    @Override
    public void close() throws Exception {
        stop();
    }
}
