package dev.kaptan.standalone.run;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileErrors;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.run.status.StartupReport;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Removes the surplus nodes when {@code --nodes} is lowered. Their agents must run during the
 * drain, and must be stopped before their Node objects are deleted. Their credentials are deleted
 * last, so that the next start resumes an interrupted removal.
 *
 * @param options the options of the cluster without those nodes
 */
public record SurplusNodeRemover(ClusterOptions options, List<String> nodes) {

    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(2);

    public static SurplusNodeRemover of(ClusterOptions options) {
        int existing = new DataDirectoryLayout(options.dataDirectory()).nodes();
        if (existing > options.maxNodes()) {
            throw new UserException(
                    "this cluster has %d simulated nodes: first lower them with kaptan up --engine simulated --nodes %d, on a single host"
                            .formatted(existing, options.nodes()));
        }
        var all = options.withNodes(Math.max(existing, options.nodes())).nodeNames();
        return new SurplusNodeRemover(options, all.subList(options.nodes(), all.size()));
    }

    /** Returns the options of the cluster including the nodes to remove. */
    public ClusterOptions optionsBeforeRemoval() {
        return options.withNodes(options.nodes() + nodes.size());
    }

    /** Drains the nodes. Returns the reason if they cannot be drained and must be kept. */
    public Optional<String> drain(KubernetesClient client) throws InterruptedException {
        return new NodeDrainer(
                        client,
                        DRAIN_TIMEOUT,
                        new StartupProgressReporter(options.dataDirectory())::report,
                        this::findUserData)
                .drain(nodes)
                .map(reason ->
                        "cannot remove %s: %s".formatted(NodeDrainer.describe(nodes), reason));
    }

    private Optional<String> findUserData() {
        try {
            for (var node : nodes) {
                var found = new StoppedNodeCleaner(options.dataDirectory(), node).findUserData();
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(FileErrors.message(e));
        }
    }

    /**
     * Removes the nodes' containers and files. The cluster must be stopped.
     *
     * @throws IOException if a node has received data since the drain
     */
    public void removeFromHost() throws IOException {
        var data = findUserData();
        if (data.isPresent()) {
            throw new IOException(
                    "cannot remove %s: %s".formatted(NodeDrainer.describe(nodes), data.get()));
        }
        for (var node : nodes) {
            var containers = new StoppedNodeCleaner(options.dataDirectory(), node);
            containers.removeFrom(options.engine());
            containers.deleteFiles();
        }
    }

    /** Deletes the Node objects and the credentials. */
    public void finish(KubernetesClient client, StartupReport report) throws IOException {
        if (nodes.isEmpty()) {
            return;
        }
        try {
            var layout = new DataDirectoryLayout(options.dataDirectory());
            nodes.reversed().forEach(node -> client.nodes().withName(node).delete());
            // Force-delete the remaining DaemonSet Pods, whose containers are already removed.
            NodeDrainer.podsOn(client, nodes)
                    .forEach(pod -> client.resource(pod).withGracePeriod(0).delete());
            layout.recordNodes(options.nodes());
            for (var node : nodes.reversed()) {
                layout.deleteCredentials(node);
            }
            report.add("  drained and removed: %s%n".formatted(NodeDrainer.describe(nodes)));
        } catch (KubernetesClientException e) {
            report.reject("cannot delete a drained node yet: " + FailureMessage.of(e));
        }
    }
}
