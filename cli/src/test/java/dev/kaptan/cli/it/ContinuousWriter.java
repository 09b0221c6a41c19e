package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.TestCluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Creates ConfigMaps continuously, even while servers fail, and records those that were
 * acknowledged. A failed write may or may not have been applied.
 */
final class ContinuousWriter implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MORE = 10;
    private static final int PAUSE_MS = 100;

    private final KubernetesClient client;
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Thread thread = Thread.ofPlatform().name("writer").unstarted(this::write);
    private long lastAcknowledgedNanos = System.nanoTime();
    private volatile long longestPauseNanos;

    private ContinuousWriter(KubernetesClient client) {
        this.client = client;
    }

    /**
     * @param server the shared address of all servers, which their certificates may not list
     */
    static ContinuousWriter start(Path kubeconfig, String server) {
        var config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setMasterUrl(server);
        config.setTrustCerts(true);
        config.setRequestTimeout(10_000);
        config.setConnectionTimeout(5_000);
        config.setRequestRetryBackoffLimit(0);
        var writer = new ContinuousWriter(new KubernetesClientBuilder().withConfig(config).build());
        writer.thread.start();
        return writer;
    }

    private void write() {
        try {
            for (int i = 0; !Thread.currentThread().isInterrupted(); i++) {
                create("written-" + i);
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void create(String name) {
        try {
            client.configMaps().inNamespace("default").resource(of(name)).create();
            acknowledged.add(name);
            long now = System.nanoTime();
            longestPauseNanos = Math.max(longestPauseNanos, now - lastAcknowledgedNanos);
            lastAcknowledgedNanos = now;
        } catch (KubernetesClientException unanswered) {
            if (!Thread.currentThread().isInterrupted()) {
                failures.add(
                        name
                                + ": "
                                + Objects.requireNonNullElse(unanswered.getCause(), unanswered));
            }
        }
    }

    private static ConfigMap of(String name) {
        return new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
    }

    /** Waits until writes that start after this call are acknowledged. */
    void awaitMore() {
        int before = acknowledged.size();
        TestCluster.eventually(
                "writes are acknowledged",
                TIMEOUT,
                acknowledged::size,
                now -> now >= before + MORE);
    }

    void stop() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }

    /** Summarizes what this client observed, for the test output. */
    String report() {
        return "%d writes were acknowledged, at most %s apart; %d failed %s"
                .formatted(
                        acknowledged.size(),
                        Duration.ofNanos(longestPauseNanos).truncatedTo(ChronoUnit.MILLIS),
                        failures.size(),
                        failures);
    }

    /** Returns the acknowledged ConfigMaps that do not exist. */
    List<String> lost() {
        var there =
                client.configMaps().inNamespace("default").list().getItems().stream()
                        .map(each -> each.getMetadata().getName())
                        .collect(Collectors.toSet());
        return acknowledged.stream().filter(name -> !there.contains(name)).toList();
    }

    @Override
    public void close() throws InterruptedException {
        stop();
        client.close();
    }
}
