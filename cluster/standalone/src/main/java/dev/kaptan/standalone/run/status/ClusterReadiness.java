package dev.kaptan.standalone.run.status;

import dev.kaptan.agent.node.LimitsCondition;
import dev.kaptan.agent.node.NetworkRulesCondition;
import dev.kaptan.agent.node.SingleUserCondition;
import dev.kaptan.api.engine.storage.identity.ForeignStoreException;
import dev.kaptan.cluster.component.SimulatedNodesComponent;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.controller.ControllerManager;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.service.ProgressDeadline;
import dev.kaptan.service.RootCause;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The readiness of a cluster's nodes after startup.
 *
 * @param nodes every node that has reported its status, ready or not
 */
public record ClusterReadiness(List<NodeReport> nodes) {

    /** The start of the error for a cluster that has started but does not work. */
    public static final String NOT_READY = "the cluster is running, but ";

    /** The startup timeout on a host that is not under load. */
    private static final Duration BASE_TIMEOUT = Duration.ofSeconds(90);

    private static final String NO_STATUS_REASON =
            "it has not reported its status since startup, see kaptan logs";
    private static final int MAX_TIMEOUT_FACTOR = 10;
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(20);
    private static final int MAX_NAMED = 5;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The kubelet's NotReady message while the Pod network is not ready. */
    private static final String NO_NETWORK = "container runtime network not ready";

    /** The message of etcd's {@code ErrNoSpace}. */
    private static final String NO_SPACE = "database space exceeded";

    /**
     * A node's Ready condition.
     *
     * @param reason the agent's message on why the node is not ready; empty if it is ready
     * @param simulated whether its containers are simulated
     * @param warning why its Services and NetworkPolicies do not work; empty if they do
     * @param unenforcedLimits which limits of Pods it does not enforce; empty if it enforces all
     * @param missingUsers why its containers can only run as root; empty if they can have any user
     */
    public record NodeReport(
            String name,
            boolean ready,
            String reason,
            boolean simulated,
            String warning,
            String unenforcedLimits,
            String missingUsers) {

        private static final String SIMULATED = "simulated://";

        /** Returns the report, or empty if the agent has not reported its status yet. */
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
                    Stream.concat(
                                    Stream.ofNullable(
                                            NetworkRulesCondition.message(
                                                    node.getStatus().getConditions())),
                                    PodTrafficCondition.BLOCKED.on(node).stream())
                            .collect(Collectors.joining("; ")),
                    message(node, LimitsCondition.TYPE),
                    message(node, SingleUserCondition.TYPE));
        }

        private static String message(Node node, String type) {
            return node.getStatus().getConditions().stream()
                    .filter(each -> type.equals(each.getType()))
                    .findFirst()
                    .map(NodeCondition::getMessage)
                    .orElse("");
        }

        private String notReady() {
            return name + " is NotReady: " + reason;
        }

        /** Returns what does not work on the node. */
        public List<String> warnings() {
            return Stream.of(warning, unenforcedLimits, missingUsers)
                    .filter(each -> !each.isEmpty())
                    .toList();
        }

        /** Formats the warnings for the startup output; empty if there are none. */
        public String warningLine() {
            return warnings().stream()
                    .map(each -> "  Warning: on %s, %s%n".formatted(name, each))
                    .collect(Collectors.joining());
        }
    }

    /**
     * Waits until the API server and the nodes of this host are ready. Nodes that are not within 90
     * s (longer on a loaded host), or whose engine is not running, are returned as not ready. That
     * does not stop the cluster, because a cause such as a broken webhook can only be fixed while
     * it runs.
     *
     * @param start the cluster's start time; status stored by an earlier run is ignored
     * @throws StartupException if the API server is not ready within the timeout
     */
    public static ClusterReadiness await(
            KubernetesClient client, ClusterOptions options, Instant start)
            throws InterruptedException {
        var system = ManagementFactory.getOperatingSystemMXBean();
        var loadTime = new StoreTopology(options.dataDirectory()).loadTime();
        Supplier<Duration> timeout =
                () ->
                        CpuQuota.stretch(
                                timeoutForLoad(
                                                system.getSystemLoadAverage(),
                                                system.getAvailableProcessors())
                                        .plus(loadTime));

        return await(
                client,
                options,
                start,
                timeout,
                new StartupProgressReporter(options.dataDirectory())::report);
    }

    /**
     * Waits until the API server and the nodes of this host are ready.
     *
     * @param timeout restarts when the API server becomes ready and when a node reports
     */
    public static ClusterReadiness await(
            KubernetesClient client,
            ClusterOptions options,
            Instant start,
            Supplier<Duration> timeout,
            Consumer<String> progress)
            throws InterruptedException {
        var names =
                options.features().components().runs(SimulatedNodesComponent.NAME)
                        ? options.nodeNames()
                        : List.<String>of();
        var begin = System.nanoTime();
        var maxWait = settleTimeout(options).toNanos();
        var last = Optional.<ClusterReadiness>empty();
        var deadline = new ProgressDeadline(System::nanoTime);
        int reported = -1;
        long messages = 0;
        while (!deadline.isExceeded(reported, timeout.get())) {
            long polled = System.nanoTime();
            last = poll(client, options, start);
            var pollTime = Duration.ofNanos(System.nanoTime() - polled);
            reported = Math.max(reported, last.map(found -> found.nodes().size()).orElse(-1));
            if ((System.nanoTime() - begin) / REPORT_INTERVAL.toNanos() > messages) {
                messages++;
                progress.accept(
                        last.isEmpty()
                                ? "Waiting for the API server: " + whyNotReady(client)
                                : "Waiting for the nodes");
            }
            if (last.isPresent()
                    && last.get().names().containsAll(names)
                    && (last.get().failure(names).isEmpty()
                            || last.get().isSettled()
                                    && System.nanoTime() - begin > maxWait
                                    && !options.engine().mayBeRunning())) {
                return last.get();
            }
            // Listing thousands of Nodes must not take the CPU from their registration.
            Thread.sleep(
                    names.size() > options.agents() ? pollTime.multipliedBy(5) : POLL_INTERVAL);
        }
        return last.map(found -> found.withUnreported(names))
                .orElseThrow(() ->
                        new StartupException(
                                "the cluster was not ready after %d s: %s; see the log"
                                        .formatted(timeout.get().toSeconds(), whyNotReady(client)),
                                null));
    }

    /**
     * Scales the timeout by the load per processor, because startup is CPU-bound.
     *
     * @param load the host's load average; negative if unknown
     */
    static Duration timeoutForLoad(double load, int processors) {
        long times = Math.round(load / processors);
        return BASE_TIMEOUT.multipliedBy(Math.clamp(times, 1, MAX_TIMEOUT_FACTOR));
    }

    private static Duration settleTimeout(ClusterOptions options) {
        return switch (options.engine()) {
            case NodeEngine.Docker _, NodeEngine.Simulated _ -> Duration.ZERO;
            case NodeEngine.Embedded embedded -> Duration.ofSeconds(5);
        };
    }

    /** Reads the nodes' readiness; empty while the API server is not ready. */
    private static Optional<ClusterReadiness> poll(
            KubernetesClient client, ClusterOptions options, Instant start) {
        try {
            return client.raw(ApiClientFactory.READYZ_PATH) == null
                            || (options.features()
                                            .components()
                                            .runs(ControllerManager.SERVICE_ACCOUNT_CONTROLLER)
                                    && !hasDefaultServiceAccount(client))
                    ? Optional.empty()
                    : Optional.of(
                            since(
                                    start,
                                    client.nodes().list().getItems(),
                                    Set.copyOf(options.agentlessNodeNames())));
        } catch (KubernetesClientException e) {
            requireOwnStore(e);
            return Optional.empty();
        }
    }

    /**
     * Ends the wait for an API server that has refused its store.
     *
     * @param unready the failure of its readiness check
     */
    public static void requireOwnStore(KubernetesClientException unready) {
        var status = unready.getStatus();
        if (status != null && ForeignStoreException.REASON.equals(status.getReason())) {
            throw new StartupException(status.getMessage(), null);
        }
    }

    /** Returns the API server's failing readiness checks in one line. */
    private static String whyNotReady(KubernetesClient client) {
        // Not client.raw, whose exception lacks a body that is no Status.
        var http = client.getHttpClient();
        var request =
                http.newHttpRequestBuilder()
                        .uri(
                                URI.create(client.getMasterUrl().toString())
                                        .resolve(ApiClientFactory.READYZ_PATH))
                        .timeout(REPORT_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                        .build();
        try {
            var response = http.sendAsync(request, String.class).join();
            return response.isSuccessful()
                    ? "the controllers have not created the default ServiceAccount"
                    : failingChecks(response.body());
        } catch (CompletionException e) {
            return RootCause.message(e);
        }
    }

    private static String failingChecks(String readyz) {
        if (readyz.contains(NO_SPACE)) {
            return "the store's disk or its quota is full";
        }
        return readyz.lines()
                .filter(line -> !line.startsWith("[+]"))
                .map(line -> line.replace("[-]", ""))
                .collect(Collectors.joining("; "));
    }

    /** Returns whether the default ServiceAccount exists; without it, Pods are rejected. */
    private static boolean hasDefaultServiceAccount(KubernetesClient client) {
        return client.serviceAccounts().inNamespace("default").withName("default").get() != null;
    }

    public static ClusterReadiness of(List<Node> nodes) {
        return new ClusterReadiness(
                nodes.stream().map(NodeReport::of).flatMap(Optional::stream).toList());
    }

    /**
     * Returns the readiness of the nodes that have reported since {@code start}, compared in whole
     * seconds.
     */
    public static ClusterReadiness since(Instant start, List<Node> nodes) {
        return since(start, nodes, Set.of());
    }

    /**
     * @param agentless the nodes that do not report again after a restart
     */
    private static ClusterReadiness since(Instant start, List<Node> nodes, Set<String> agentless) {
        var second = start.truncatedTo(ChronoUnit.SECONDS);
        return of(
                nodes.stream()
                        .filter(node ->
                                !heartbeat(node).isBefore(second)
                                        || agentless.contains(node.getMetadata().getName()))
                        .filter(node -> !isStatusUnknown(node))
                        .filter(node ->
                                !NetworkRulesCondition.isPending(node.getStatus().getConditions()))
                        .toList());
    }

    /** Returns whether Ready is Unknown, which the node lifecycle controller sets, not the node. */
    private static boolean isStatusUnknown(Node node) {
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

    /** Returns the Ready condition, which a manually created Node may lack. */
    private static Optional<NodeCondition> readyCondition(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst();
    }

    /**
     * Adds the nodes of other hosts, which need not have reported since this host started. Returns
     * this readiness if they cannot be listed.
     */
    public ClusterReadiness withOtherHosts(KubernetesClient client) {
        try {
            var known = names();
            var others =
                    of(client.nodes().list().getItems()).nodes().stream()
                            .filter(node -> !known.contains(node.name()));
            return new ClusterReadiness(Stream.concat(nodes.stream(), others).toList());
        } catch (KubernetesClientException e) {
            return this;
        }
    }

    /** Returns the count for the user, such as {@code 2 of 3 nodes ready}. */
    public String count() {
        return "%d of %d nodes ready"
                .formatted(nodes.stream().filter(NodeReport::ready).count(), nodes.size());
    }

    public ClusterReadiness without(List<String> removed) {
        return new ClusterReadiness(
                nodes.stream().filter(node -> !removed.contains(node.name())).toList());
    }

    private ClusterReadiness withUnreported(List<String> expected) {
        var known = names();
        var silent =
                expected.stream()
                        .filter(name -> !known.contains(name))
                        .map(name ->
                                new NodeReport(name, false, NO_STATUS_REASON, false, "", "", ""));
        return new ClusterReadiness(Stream.concat(nodes.stream(), silent).toList());
    }

    /** Returns whether no node is still waiting for its Pod network. */
    boolean isSettled() {
        return nodes.stream().noneMatch(node -> node.reason().startsWith(NO_NETWORK));
    }

    /** Returns why any of these nodes is not ready, in one line; empty if they all are. */
    public Optional<String> failure(List<String> local) {
        var failed =
                nodes.stream()
                        .filter(node -> !node.ready() && local.contains(node.name()))
                        .toList();
        var others =
                failed.size() > MAX_NAMED
                        ? "; and %d more".formatted(failed.size() - MAX_NAMED)
                        : "";
        return failed.stream()
                .limit(MAX_NAMED)
                .map(NodeReport::notReady)
                .reduce((first, second) -> first + "; " + second)
                .map(named -> NOT_READY + named + others);
    }

    /**
     * Returns an error if the cluster's keys do not decrypt its Secrets, as after an older copy of
     * them was restored.
     */
    public static Optional<String> keyFailure(KubernetesClient client) {
        try {
            return UnreadableSecrets.of(client).map(problem -> NOT_READY + problem);
        } catch (IOException unavailableKmsPlugin) {
            return Optional.empty();
        }
    }

    private Set<String> names() {
        return nodes.stream().map(NodeReport::name).collect(Collectors.toSet());
    }

    /**
     * Returns whether every node is ready and has installed its Service and NetworkPolicy rules.
     */
    public boolean servicesWork() {
        return nodes.stream().allMatch(node -> node.ready() && node.warning().isEmpty());
    }

    /** Returns lines about the API and the nodes, without the {@link #failure} of this host. */
    public String describe(ClusterOptions options) {
        var head = "Kaptan is up: the API is at %s, %s.%n".formatted(options.server(), count());
        if (options.engine() instanceof NodeEngine.Simulated) {
            head +=
                    "Containers are simulated: Pods become ready, but nothing runs in them.%n"
                            .formatted();
        }
        if (!options.features().has(BuiltInComponent.CNI)) {
            head +=
                    "Pods wait until you install a CNI plugin, which must also enforce NetworkPolicies.%n"
                            .formatted();
        }
        var local = options.nodeNames();
        return nodes.stream()
                .filter(node -> node.ready() || !local.contains(node.name()))
                .map(node ->
                        node.ready() ? node.warningLine() : "  %s%n".formatted(node.notReady()))
                .collect(Collectors.joining("", head, ""));
    }
}
