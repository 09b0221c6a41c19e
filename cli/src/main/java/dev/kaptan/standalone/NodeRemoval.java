package dev.kaptan.standalone;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.standalone.datadir.DataLayout;
import dev.kaptan.standalone.drain.NodeDrain;
import dev.kaptan.standalone.pki.ClusterPki;

import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Removes the nodes that a data directory has beyond the wanted number. Their agents have to run
 * for the drain, and must have stopped before their Node objects are deleted. Their credentials go
 * last, so that the next start resumes an interrupted removal.
 *
 * @param options of the cluster without those nodes
 */
record NodeRemoval(ClusterOptions options, List<String> nodes) {

    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(2);

    static NodeRemoval of(ClusterOptions options) {
        int existing = new DataLayout(options.dataDirectory()).nodes();
        var all = options.withNodes(Math.max(existing, options.nodes())).nodeNames();
        return new NodeRemoval(options, all.subList(options.nodes(), all.size()));
    }

    /** The options of the cluster that still has those nodes. */
    ClusterOptions before() {
        return options.withNodes(options.nodes() + nodes.size());
    }

    /** Returns a line for the user if the nodes cannot be drained, and have to stay. */
    Optional<String> drain(ClusterPki pki) throws InterruptedException {
        try (var client = ApiAccess.client(pki.kubeconfig("kubeconfig"))) {
            return new NodeDrain(client, DRAIN_TIMEOUT, new Progress(options.dataDirectory())::tell)
                    .drain(nodes)
                    .map(reason ->
                            "kaptan: cannot remove %s: %s%n"
                                    .formatted(String.join(", ", nodes), reason));
        }
    }

    /** Call while the cluster is stopped. */
    void removeFromHost() throws IOException {
        for (var node : nodes) {
            var containers = new NodeContainers(options.dataDirectory(), node);
            containers.removeFrom(options.engine());
            containers.deleteFiles();
        }
    }

    /** Deletes the Node objects and the credentials, and returns lines for the user. */
    String finish(ClusterPki pki) throws IOException {
        if (nodes.isEmpty()) {
            return "";
        }
        try (var client = ApiAccess.client(pki.kubeconfig("kubeconfig"))) {
            for (var node : nodes.reversed()) {
                client.nodes().withName(node).delete();
                // Those of DaemonSets, whose containers are gone already.
                client.pods()
                        .inAnyNamespace()
                        .withField("spec.nodeName", node)
                        .list()
                        .getItems()
                        .forEach(pod -> client.resource(pod).withGracePeriod(0).delete());
                new DataLayout(options.dataDirectory()).deleteCredentials(node);
            }
            return "  drained and removed: %s%n".formatted(String.join(", ", nodes));
        } catch (KubernetesClientException e) {
            return "kaptan: a drained node cannot be deleted yet: %s%n"
                    .formatted(FailureMessage.of(e));
        }
    }
}
