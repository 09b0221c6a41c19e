package dev.kaptan.standalone.run.status;

import dev.kaptan.linux.Rootless;
import dev.kaptan.service.RootCause;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.standalone.config.manifests.ManifestsOptionHandler;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.supervisor.RestartHistory;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreStatusReport;
import dev.kaptan.state.client.StoreStatusReport.MemberReport;
import dev.kaptan.state.client.StoreUnreachableException;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The status of a running cluster.
 *
 * @param api the API server's URL
 * @param apiState {@code ok}, or why the API server does not respond
 * @param problems a full disk, lost keys, and Secrets that cannot be read
 * @param warnings CAs that expire within a year, a missing uplink, and advice on size
 * @param manifests a summary of the applied manifests, followed by any errors
 * @param skipped the objects that components cannot process
 * @param storeProblem why no store member responds; empty if one does
 * @param restarts restarts by the supervisor since the cluster was started
 */
public record StatusReport(
        String api,
        String apiState,
        List<ClusterReadiness.NodeReport> nodes,
        List<String> problems,
        List<String> warnings,
        List<String> manifests,
        List<SkippedObject> skipped,
        List<MemberReport> members,
        String storeProblem,
        RestartHistory restarts) {

    private static final int MAX_NODE_LINES = 20;
    private static final String OK = "ok";

    /**
     * @param process the cluster's process, or null if it is unknown
     */
    public static StatusReport of(
            Path dataDirectory, RestartHistory restarts, @Nullable ProcessHandle process)
            throws IOException {
        try (var store = StoreClient.of(new StoreEndpointsFile(dataDirectory).read());
                var threads = BlockingIoThreads.perTask("status")) {
            // Each probe spends most of its time on a TLS client, or on waiting for a timeout.
            var probe = CompletableFuture.supplyAsync(() -> StoreProbe.of(store), threads);
            return withApi(dataDirectory, restarts, process, () -> Futures.join(probe));
        }
    }

    private record StoreProbe(List<MemberReport> members, String problem) {
        static StoreProbe of(StoreClient store) {
            try {
                return new StoreProbe(StoreStatusReport.of(store).members(), "");
            } catch (StoreUnreachableException e) {
                return new StoreProbe(List.of(), String.valueOf(e.getMessage()));
            }
        }
    }

    private static StatusReport withApi(
            Path dataDirectory,
            RestartHistory restarts,
            @Nullable ProcessHandle process,
            Supplier<StoreProbe> store)
            throws IOException {
        var manifests = new ManifestsOptionHandler(dataDirectory).lastReport();
        var warnings = hostWarnings(dataDirectory);
        var problems = new ArrayList<String>();
        try {
            new ClusterRootKeys(dataDirectory).requireComplete();
        } catch (IOException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        Optional.ofNullable(new DiskReserve(dataDirectory).problem()).ifPresent(problems::add);

        try (var client =
                ApiClientFactory.client(new DataDirectoryLayout(dataDirectory).kubeconfig())) {
            var url = client.getMasterUrl().toString();
            try {
                var state = client.raw("/readyz?exclude=disk-space");
                var nodes = ClusterReadiness.of(client.nodes().list().getItems()).nodes();
                unreadableSecrets(client).ifPresent(problems::add);
                NativeSizeAdvice.of(client, process).ifPresent(warnings::add);
                return new StatusReport(
                        url,
                        state,
                        nodes,
                        problems,
                        warnings,
                        manifests,
                        SkippedObject.of(client),
                        store.get().members(),
                        store.get().problem(),
                        restarts);
            } catch (KubernetesClientException e) {
                var state =
                        "does not respond: "
                                + (e.getStatus() == null ? RootCause.message(e) : e.getMessage());
                return new StatusReport(
                        url,
                        state,
                        List.of(),
                        problems,
                        warnings,
                        manifests,
                        List.of(),
                        store.get().members(),
                        store.get().problem(),
                        restarts);
            }
        }
    }

    /**
     * Returns the CAs that expire soon, low disk space, and why a cluster without root has no
     * uplink.
     */
    public static List<String> hostWarnings(Path dataDirectory) throws IOException {
        var warnings =
                new ArrayList<>(new ClusterRootKeys(dataDirectory).expiryWarnings(Instant.now()));
        Optional.ofNullable(new DiskReserve(dataDirectory).pressureWarning())
                .ifPresent(warnings::add);
        Optional.of(Rootless.HostFact.UPLINK_FAILURE.read())
                .filter(each -> !each.isEmpty())
                .ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<String> unreadableSecrets(KubernetesClient client) {
        try {
            return UnreadableSecrets.of(client);
        } catch (IOException e) {
            return Optional.of("Secrets cannot be listed: " + e.getMessage());
        }
    }

    /** Returns whether the API server and the store are healthy; nodes are not considered. */
    public boolean healthy() {
        return apiState.equals(OK)
                && problems.isEmpty()
                && storeProblem.isEmpty()
                && new StoreStatusReport(members).healthy();
    }

    public String table() {
        var lines = new ArrayList<String>();
        lines.add("API     " + api + " " + apiState);
        restarts.describe().ifPresent(lines::add);
        problems.forEach(problem -> lines.add("problem " + problem));
        warnings.forEach(warning -> lines.add("warning " + warning));
        lines.addAll(nodeLines());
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

    /**
     * Lists each node of a small cluster. Of a large one, counts them, and lists some with
     * problems.
     */
    private List<String> nodeLines() {
        var lines = new ArrayList<String>();
        var listed = nodes;
        if (nodes.size() > MAX_NODE_LINES) {
            lines.add("nodes   " + new ClusterReadiness(nodes).count());
            listed =
                    nodes.stream()
                            .filter(node -> !node.ready() || !node.warnings().isEmpty())
                            .toList();
        }
        for (var node : listed.subList(0, Math.min(listed.size(), MAX_NODE_LINES))) {
            lines.add(
                    node.ready()
                            ? "node    "
                                    + node.name()
                                    + " Ready"
                                    + (node.simulated() ? " (its containers are simulated)" : "")
                            : "node    " + node.name() + " NotReady: " + node.reason());
            node.warnings().forEach(each -> lines.add("warning " + node.name() + ": " + each));
        }
        if (listed.size() > MAX_NODE_LINES) {
            lines.add(
                    "nodes   %d more have problems: see kubectl get nodes"
                            .formatted(listed.size() - MAX_NODE_LINES));
        }
        return lines;
    }
}
