package dev.kaptan.standalone.run;

import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.run.status.PodTrafficCondition;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs a {@link PodTrafficProbe} for each ready Node of another host, until it has passed once. It
 * runs on the first host of a cluster.
 */
final class PodTrafficController implements AutoCloseable, ResourceEventHandler<Node> {

    private static final Logger LOG = LoggerFactory.getLogger(PodTrafficController.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration ERROR_INTERVAL = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Path dataDirectory;
    private final List<String> localNodes;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();

    /** Takes ownership of the client. */
    PodTrafficController(KubernetesClient client, Path dataDirectory, List<String> localNodes) {
        this.client = client;
        this.dataDirectory = dataDirectory;
        this.localNodes = localNodes;
    }

    void start() {
        var unused =
                client.nodes()
                        .runnableInformer(0)
                        .addEventHandler(this)
                        .exceptionHandler((_, _) -> true)
                        .start();
    }

    private boolean needsTest(Node node) {
        return !localNodes.contains(node.getMetadata().getName())
                && PodTrafficCondition.PASSES.on(node).isEmpty()
                && node.getStatus() != null
                && node.getStatus().getNodeInfo() != null
                && node.getSpec().getPodCIDR() != null
                && ClusterReadiness.of(List.of(node)).nodes().stream()
                        .anyMatch(each -> each.ready() && !each.simulated());
    }

    @Override
    public void onAdd(Node node) {
        if (needsTest(node)) {
            running.computeIfAbsent(
                    node.getMetadata().getName(),
                    name -> Thread.startVirtualThread(() -> test(name)));
        }
    }

    @Override
    public void onUpdate(Node before, Node node) {
        onAdd(node);
    }

    @Override
    public void onDelete(Node node, boolean stale) {
        // Its test ends by itself, and the garbage collector removes its Pods.
    }

    private void test(String name) {
        try {
            while (attempt(name)) {
                Thread.sleep(RETRY_INTERVAL);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            running.remove(name);
        }
    }

    /** Returns false if the Node needs no test. */
    private boolean attempt(String name) throws InterruptedException {
        try {
            var node = client.nodes().withName(name).get();
            if (node == null || !needsTest(node)) {
                return false;
            }
            new PodTrafficProbe(client, dataDirectory, name).run(node, localNodes.getFirst());
        } catch (KubernetesClientException e) {
            LOG.debug("Failed to test the Pod network of {}", name, e);
            Thread.sleep(ERROR_INTERVAL);
        }
        return true;
    }

    @Override
    public void close() {
        running.values().forEach(Thread::interrupt);
        client.close();
    }
}
