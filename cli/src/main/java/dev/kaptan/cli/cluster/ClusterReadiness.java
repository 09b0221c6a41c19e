package dev.kaptan.cli.cluster;

import dev.kaptan.agent.node.NetworkRulesCondition;
import dev.kaptan.cli.api.ApiClients;
import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.StoreMembersFile;
import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.cli.pki.ClusterPki;
import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.cli.startup.StartupProgress;
import dev.kaptan.service.ProgressDeadline;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the cluster says of itself once it is up.
 *
 * @param nodes every node that has reported, ready or not
 */
public record ClusterReadiness(List<NodeReport> nodes) {

    /** On a machine at rest. */
    private static final Duration LONGEST = Duration.ofSeconds(90);

    private static final String SILENT = "it has not reported since the start, see ./kaptan logs";
    private static final int MOST_TIMES_LONGER = 10;
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** The kubelet's words. */
    private static final String NO_NETWORK = "container runtime network not ready";

    /**
     * A node's Ready condition.
     *
     * @param reason why it is not ready, in the agent's words; empty if it is
     * @param simulated whether its containers only seem to run
     * @param warning why its Services and NetworkPolicies do not work; empty if they do
     */
    public record NodeReport(
            String name, boolean ready, String reason, boolean simulated, String warning) {

        private static final String SIMULATED = "simulated://";

        /** Empty while the agent has not reported yet. */
        static Optional<NodeReport> of(Node node) {
            return readyCondition(node).map(condition -> of(node, condition));
        }

        private static NodeReport of(Node node, NodeCondition condition) {
            boolean ready = "True".equals(condition.getStatus());
            var info = node.getStatus().getNodeInfo();
            var runtime = info == null ? null : info.getContainerRuntimeVersion();
            return new NodeReport(
                    node.getMetadata().getName(),
                    ready,
                    ready ? "" : condition.getMessage(),
                    runtime != null && runtime.startsWith(SIMULATED),
                    Objects.requireNonNullElse(
                            NetworkRulesCondition.message(node.getStatus().getConditions()), ""));
        }

        /** For the output of a start; empty without a warning. */
        public String warningLine() {
            return warning.isEmpty() ? "" : "  Warning: on %s, %s%n".formatted(name, warning);
        }
    }

    /**
     * Waits until the API is ready and every node has reported; a node that says why it is not ready has reported, but for a moment where its engine has only just started. Where the API is ready and nodes keep silent for 90 s, or longer where others keep the machine busy, it says so: whatever silences them, such as a webhook that refuses all writes, can be removed only while the cluster runs.
     * @param start of the cluster; what stands in the store from an earlier run is no report
     * @throws StartupException if the API is not ready after that time
     */
    static ClusterReadiness await(ClusterPki pki, ClusterOptions options, Instant start)
            throws InterruptedException {
        var system = ManagementFactory.getOperatingSystemMXBean();
        var loading = new StoreMembersFile(options.dataDirectory()).loadTime();
        Supplier<Duration> timeout =
                () ->
                        longest(system.getSystemLoadAverage(), system.getAvailableProcessors())
                                .plus(loading);
        try (var client = ApiClients.client(pki.kubeconfig("kubeconfig"))) {
            return await(
                    client, options, start, timeout, new StartupProgress(options.dataDirectory())::tell);
        }
    }

    /**
     * @param timeout without progress, which is the API becoming ready or another node reporting
     */
    static ClusterReadiness await(
            KubernetesClient client,
            ClusterOptions options,
            Instant start,
            Supplier<Duration> timeout,
            Consumer<String> progress)
            throws InterruptedException {
        var names = options.nodeNames();
        var begin = System.nanoTime();
        var patience = patience(options).toNanos();
        var last = Optional.<ClusterReadiness>empty();
        var deadline = new ProgressDeadline(System::nanoTime);
        int reported = -1;
        long messages = 0;
        while (!deadline.isExceeded(reported, timeout.get())) {
            last = look(client, start);
            reported = Math.max(reported, last.map(found -> found.nodes().size()).orElse(-1));
            if ((System.nanoTime() - begin) / REPORT_INTERVAL.toNanos() > messages) {
                messages++;
                progress.accept(
                        last.isEmpty() ? "Waiting for the API server" : "Waiting for the nodes");
            }
            if (last.isPresent()
                    && last.get().names().containsAll(names)
                    && (last.get().allReady()
                            || last.get().isSettled() && System.nanoTime() - begin > patience)) {
                return last.get();
            }
            Thread.sleep(PAUSE);
        }
        return last.map(found -> found.withSilent(names))
                .orElseThrow(() ->
                        new StartupException(
                                "the cluster was not ready after %d s: see the log"
                                        .formatted(timeout.get().toSeconds()),
                                null));
    }

    /**
     * A start needs the processors: among others that want them it takes as many times longer.
     *
     * @param load the machine's load average; negative where it is unknown
     */
    static Duration longest(double load, int processors) {
        long times = Math.round(load / processors);
        return LONGEST.multipliedBy(Math.clamp(times, 1, MOST_TIMES_LONGER));
    }

    private static Duration patience(ClusterOptions options) {
        return switch (options.engine()) {
            case NodeEngine.Docker _, NodeEngine.Simulated _ -> Duration.ZERO;
            case NodeEngine.Embedded embedded -> Duration.ofSeconds(5);
        };
    }

    /** Empty while the API is not ready. */
    private static Optional<ClusterReadiness> look(KubernetesClient client, Instant start) {
        try {
            return client.raw(ApiClients.READY) == null || !hasDefaultAccount(client)
                    ? Optional.empty()
                    : Optional.of(since(start, client.nodes().list().getItems()));
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    /** Waits for the default ServiceAccount, without which Pods are refused. */
    private static boolean hasDefaultAccount(KubernetesClient client) {
        return client.serviceAccounts().inNamespace("default").withName("default").get() != null;
    }

    public static ClusterReadiness of(List<Node> nodes) {
        return new ClusterReadiness(nodes.stream().map(NodeReport::of).flatMap(Optional::stream).toList());
    }

    /** What nodes have said since the start; their heartbeats tell whole seconds only. */
    public static ClusterReadiness since(Instant start, List<Node> nodes) {
        var second = start.truncatedTo(ChronoUnit.SECONDS);
        return of(
                nodes.stream()
                        .filter(node -> !heartbeat(node).isBefore(second) && !isLost(node))
                        .filter(node ->
                                !NetworkRulesCondition.isPending(node.getStatus().getConditions()))
                        .toList());
    }

    /** Of such a node the controllers speak, which another machine may run. */
    private static boolean isLost(Node node) {
        return readyCondition(node)
                .filter(condition -> "Unknown".equals(condition.getStatus()))
                .isPresent();
    }

    private static Instant heartbeat(Node node) {
        return readyCondition(node)
                .map(NodeCondition::getLastHeartbeatTime)
                .map(Instant::parse)
                .orElse(Instant.MIN);
    }

    /** Anybody may create a Node, which has no status then. */
    private static Optional<NodeCondition> readyCondition(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst();
    }

    public ClusterReadiness without(List<String> removed) {
        return new ClusterReadiness(
                nodes.stream().filter(node -> !removed.contains(node.name())).toList());
    }

    private ClusterReadiness withSilent(List<String> expected) {
        var silent =
                expected.stream()
                        .filter(name -> !names().contains(name))
                        .map(name -> new NodeReport(name, false, SILENT, false, ""));
        return new ClusterReadiness(Stream.concat(nodes.stream(), silent).toList());
    }

    /** False in the moment between a node's registration and the range of its Pods. */
    boolean isSettled() {
        return nodes.stream().noneMatch(node -> node.reason().startsWith(NO_NETWORK));
    }

    private boolean allReady() {
        return nodes.stream().allMatch(NodeReport::ready);
    }

    private List<String> names() {
        return nodes.stream().map(NodeReport::name).toList();
    }

    public String describe(ClusterOptions options) {
        var ready = nodes.stream().filter(NodeReport::ready).count();
        var head =
                "Kaptan is up: the API is at %s, %d of %d nodes ready.%n"
                        .formatted(options.server(), ready, nodes.size());
        if (options.engine() instanceof NodeEngine.Simulated) {
            head +=
                    "Containers are simulated: Pods get ready, but nothing runs in them.%n"
                            .formatted();
        }
        return nodes.stream()
                .map(node ->
                        node.ready()
                                ? node.warningLine()
                                : "  %s is NotReady: %s%n".formatted(node.name(), node.reason()))
                .collect(Collectors.joining("", head, ""));
    }
}
