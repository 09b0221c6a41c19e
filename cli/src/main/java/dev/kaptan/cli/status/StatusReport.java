package dev.kaptan.cli.status;

import dev.kaptan.cli.api.ApiClients;
import dev.kaptan.cli.cluster.ClusterReadiness;
import dev.kaptan.cli.cluster.ManifestsOption;
import dev.kaptan.cli.output.MemberTable;
import dev.kaptan.cli.store.StoreEndpointsFile;
import dev.kaptan.cli.supervisor.RestartHistory;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreReport;
import dev.kaptan.state.client.StoreReport.MemberReport;
import dev.kaptan.state.client.StoreUnreachableException;

import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How a running cluster is.
 *
 * @param api where the API listens
 * @param apiState {@code ok}, or why it does not answer
 * @param manifests what was applied from a folder of manifests, then each mistake in them
 * @param skipped what components cannot handle; everything else is served
 * @param storeProblem why no member of the store answers; empty if one does
 * @param restarts by the supervisor since the cluster was started
 */
public record StatusReport(
        String api,
        String apiState,
        List<ClusterReadiness.NodeReport> nodes,
        List<String> manifests,
        List<SkippedObject> skipped,
        List<MemberReport> members,
        String storeProblem,
        RestartHistory restarts) {

    private static final String OK = "ok";

    public static StatusReport of(Path dataDirectory) throws IOException {
        try (var client = StoreClient.of(new StoreEndpointsFile(dataDirectory).read())) {
            return withApi(dataDirectory, StoreReport.of(client).members(), "");
        } catch (StoreUnreachableException e) {
            return withApi(dataDirectory, List.of(), String.valueOf(e.getMessage()));
        }
    }

    private static StatusReport withApi(
            Path dataDirectory, List<MemberReport> members, String storeProblem)
            throws IOException {
        var manifests = new ManifestsOption(dataDirectory).reported();
        var restarts = RestartHistory.read(dataDirectory);
        try (var client = ApiClients.client(dataDirectory.resolve("kubeconfig"))) {
            var url = client.getMasterUrl().toString();
            try {
                var state = client.raw("/readyz");
                var nodes = ClusterReadiness.of(client.nodes().list().getItems()).nodes();
                return new StatusReport(
                        url,
                        state,
                        nodes,
                        manifests,
                        SkippedObject.of(client),
                        members,
                        storeProblem,
                        restarts);
            } catch (KubernetesClientException e) {
                var state = "does not answer: " + e.getMessage();
                return new StatusReport(
                        url,
                        state,
                        List.of(),
                        manifests,
                        List.of(),
                        members,
                        storeProblem,
                        restarts);
            }
        }
    }

    /** A node that is not ready is the node's trouble; the cluster answers. */
    public boolean healthy() {
        return apiState.equals(OK) && storeProblem.isEmpty() && new StoreReport(members).healthy();
    }

    public String table() {
        var lines = new ArrayList<String>();
        lines.add("API     " + api + " " + apiState);
        if (restarts.count() > 0) {
            lines.add(
                    "restarts %d, the last at %s: %s"
                            .formatted(
                                    restarts.count(), restarts.lastTime(), restarts.lastReason()));
        }
        for (var node : nodes) {
            lines.add(
                    node.ready()
                            ? "node    "
                                    + node.name()
                                    + " Ready"
                                    + (node.simulated() ? " (its containers are simulated)" : "")
                            : "node    " + node.name() + " NotReady: " + node.reason());
            if (!node.warning().isEmpty()) {
                lines.add("warning " + node.name() + ": " + node.warning());
            }
        }
        manifests.forEach(line -> lines.add("manifests " + line));
        for (var object : skipped) {
            lines.add(
                    "skipped %s by %s: %s"
                            .formatted(object.object(), object.component(), object.message()));
        }
        if (!storeProblem.isEmpty()) {
            lines.add("store   " + storeProblem);
        }
        if (!members.isEmpty()) {
            lines.add("");
            lines.add(MemberTable.of(members));
        }
        return String.join("\n", lines);
    }
}
