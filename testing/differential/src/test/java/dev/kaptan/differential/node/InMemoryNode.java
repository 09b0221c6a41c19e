package dev.kaptan.differential.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.admission.PredicateAdmitHandler;
import dev.kaptan.agent.admission.PredicateAdmitHandler.NodeSource;
import dev.kaptan.agent.api.ApiConfigMapAndSecretSource;
import dev.kaptan.agent.api.ApiRuntimeClassResolver;
import dev.kaptan.agent.api.PodApiClient;
import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.container.AppArmorValidator;
import dev.kaptan.agent.container.ContainerSpecFactory;
import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.container.SeccompProfileLoader;
import dev.kaptan.agent.container.SysctlAllowlist;
import dev.kaptan.agent.environment.EnvironmentResolver;
import dev.kaptan.agent.eviction.PendingEvictions;
import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookRunner;
import dev.kaptan.agent.probe.ProbeManager;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.resize.AllocationCheckpoints;
import dev.kaptan.agent.resize.AllocationManager;
import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedPodHost;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.worker.ContainerKiller;
import dev.kaptan.agent.worker.ContainerStarter;
import dev.kaptan.agent.worker.LifecycleHookRunner;
import dev.kaptan.agent.worker.PodActionExecutor;
import dev.kaptan.agent.worker.PodAdmitHandlers;
import dev.kaptan.agent.worker.PodApiWriter;
import dev.kaptan.agent.worker.PodEventSink;
import dev.kaptan.agent.worker.PodHost;
import dev.kaptan.agent.worker.PodNetworkRules;
import dev.kaptan.agent.worker.PodResizer;
import dev.kaptan.agent.worker.PodSource;
import dev.kaptan.agent.worker.PodWorkerContext;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.ProbeResultListener;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.agent.worker.TerminationMessageReader;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.differential.Observation;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs scenarios on the agent's Pod workers, probes and hooks, with the in-memory runtime and in
 * virtual time. No periodic sync runs. The host is that of a simulated node, so it has no files.
 */
final class InMemoryNode implements AutoCloseable {
    /** What a container sees in memory. */
    static final String UNKNOWN = "<unknown>";

    private static final String ON_THIS_NODE = "inMemory";
    private static final String FAILED_MOUNT = "events.pod.FailedMount";
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration REQUEST = Duration.ofMillis(20);
    private static final Duration STEP_LIMIT = Duration.ofMinutes(5);
    private static final List<String> ADDRESSES = List.of("127.0.0.1");
    private static final long MEMORY = 24L << 30;
    private static final String NODE =
            """
            {"metadata": {"name": "memory", "labels": {"kubernetes.io/os": "linux"}}, "status": {"nodeInfo": {"kubeletVersion": "v%s.0"},
             "allocatable": {"cpu": "2", "memory": "24Gi", "pods": "110"}}}\
            """;

    private final KaptanCluster cluster;
    private final KubernetesClient client;
    private final Node node;
    private final HandlerServer web = new HandlerServer(InetAddress.getLoopbackAddress());
    private final Path directory;
    private int runs;

    InMemoryNode(Path directory, KubernetesRelease release) throws IOException {
        this.directory = directory;
        // The kubelet 1.34 is recorded with two features of 1.35.
        var served =
                (release.equals(KubernetesRelease.V1_34) ? KubernetesRelease.V1_35 : release)
                        .toString();
        cluster = KaptanCluster.builder().inMemory().kubernetesVersion(served).enableOnly().start();
        client = ScenarioPod.inNewNamespace(cluster.client());
        node = ModelSerialization.SHARED.unmarshal(NODE.formatted(release), Node.class);
        client.resource(node).create();
    }

    /**
     * Returns an observation with the kubelet's values for what this node cannot show: what a
     * container sees, and the failed refresh of a volume. That of any other node is unchanged.
     */
    static Observation complete(Observation kaptan, Observation kubelet) {
        if (!kaptan.leaves().containsKey(ON_THIS_NODE)) {
            return kaptan;
        }
        var leaves = new TreeMap<>(kaptan.leaves());
        leaves.remove(ON_THIS_NODE);
        leaves.replaceAll((path, value) ->
                value.equals(UNKNOWN) ? kubelet.leaves().getOrDefault(path, value) : value);
        if (kubelet.leaves().containsKey(FAILED_MOUNT)
                && leaves.keySet().stream().anyMatch(path -> path.endsWith(".actions"))) {
            leaves.putIfAbsent(FAILED_MOUNT, kubelet.leaves().get(FAILED_MOUNT));
        }
        return new Observation(leaves);
    }

    /** Returns the observation after each step. */
    synchronized List<Observation> run(NodeScenario scenario) {
        try (var time = new VirtualTime()) {
            var agent =
                    new Agent(
                            time,
                            new Workspace(
                                    directory.resolve("memory-%05d".formatted(++runs)),
                                    time::seconds));
            return scenario.steps().stream().map(agent::perform).toList();
        }
    }

    /** The agent of one scenario. It learns of each change of its Pod at once, as from a watch. */
    private final class Agent implements PodApiWriter, PodEventSink, NodeSource {
        private final VirtualTime time;
        private final ScenarioPod scenario;
        private final ScriptedContainers containers;
        private final PodApiWriter api = new PodApiClient(client);

        private final PodWorkers workers;
        private volatile @Nullable Pod pod;
        private volatile String uid = "";
        private long version;

        Agent(VirtualTime time, Workspace workspace) {
            this.time = time;
            scenario = new ScenarioPod(client, "memory", workspace, web, time);

            containers = new ScriptedContainers(time, workspace);
            workers = wire(containers.runtime());
        }

        Observation perform(NodeScenario.NodeStep step) {
            scenario.perform(step, containers);
            refresh();
            if (step.changesSource()) {
                workers.retryConfigErrors(uid);
            }
            return settle().with(Map.of(ON_THIS_NODE, ""));
        }

        private Observation settle() {
            time.awaitIdle();
            var start = time.instant();
            var observation = scenario.observe();
            for (var changed = start; time.instant().isBefore(changed.plus(ScenarioPod.QUIET)); ) {
                assertThat(time.instant())
                        .as("the step does not settle: %s", observation)
                        .isBefore(start.plus(STEP_LIMIT));
                for (var next = time.instant().plusSeconds(1); time.instant().isBefore(next); ) {
                    time.advance(TICK);
                    if (!workers.isIdle()) { // a worker's next sync is due
                        workers.wake(uid);
                        time.awaitIdle();
                    }
                }
                var latest = scenario.observe();
                changed = latest.equals(observation) ? changed : time.instant();
                observation = latest;
            }
            return observation;
        }

        /** Holds the lock while it reads, so that the Pod is not delivered after its deletion. */
        private synchronized void refresh() {
            deliver(scenario.resource().get());
        }

        /** The worker and the scenario both write, so their results can arrive out of order. */
        private synchronized void deliver(@Nullable Pod next) {
            if (next != null && versionOf(next) > version) {
                version = versionOf(next);
                uid = next.getMetadata().getUid();
                scenario.timeline.add(next);
            } else if (next == null && pod != null) {
                scenario.timeline.markGone();
            } else {
                return;
            }
            pod = next;
            workers.wake(uid);
        }

        private static long versionOf(Pod object) {
            return Long.parseLong(object.getMetadata().getResourceVersion());
        }

        private PodWorkers wire(ContainerRuntime runtime) {
            PodEventSink events = this;
            PodSource source = key -> pod;
            Supplier<List<Pod>> pods = () -> Stream.ofNullable(pod).toList();
            var host =
                    time.duringCalls(
                            PodHost.class,
                            new SimulatedPodHost(
                                    "memory",
                                    client,
                                    runtime,
                                    PodScript.NONE,
                                    (plugin, took, done) -> {},
                                    time));
            var cache = new RuntimePodCache(runtime, host::owns, took -> {});
            var allocations =
                    new AllocationManager(
                            new AllocationCheckpoints(key -> null),
                            pods,
                            cache::of,
                            this::allocatable);
            var resizer = new PodResizer(allocations, PodCgroups.NONE, runtime, events, MEMORY);
            var evictions = new PendingEvictions(cache::requestSync, events);
            var evictionState = evictions.state(each -> null);
            var handlers = new ProbeOrHookRunner(runtime, time, this::minor);
            var hooks =
                    new LifecycleHookRunner(
                            (hook, target, timeout) ->
                                    handle(
                                            hook.getHttpGet(),
                                            () -> handlers.run(hook, target, timeout)),
                            events);
            var results = new ProbeResultListener(events);
            var prober =
                    new ProbeManager(
                            (probe, target, timeout) ->
                                    handle(
                                            probe.getHttpGet(),
                                            () -> handlers.run(probe, target, timeout)),
                            results,
                            time.threads,
                            time,
                            time);
            var killer =
                    new ContainerKiller(source, runtime, hooks, events, time.threads, time, time);
            var environment =
                    new EnvironmentResolver(
                            time.duringCalls(
                                    ConfigMapAndSecretSource.class,
                                    new ApiConfigMapAndSecretSource(client)),
                            new ResourceFieldResolver(node.getStatus()::getAllocatable),
                            host::readEnvFile);
            var starter =
                    new ContainerStarter(
                            runtime,
                            host,
                            PodCgroups.NONE,
                            environment,
                            each -> Map.of(),
                            new ContainerSpecFactory(
                                    MEMORY, new SeccompProfileLoader(directory, true, List.of())),
                            hooks,
                            killer,
                            events,
                            this::minor,
                            ADDRESSES);
            var executor =
                    new PodActionExecutor(
                            runtime,
                            cache,
                            host,
                            starter,
                            killer,
                            resizer,
                            PodCgroups.NONE,
                            events,
                            () -> PodNetworkRules.NONE,
                            ADDRESSES,
                            new SandboxSpecFactory(
                                    new ApiRuntimeClassResolver(client), null, "cluster.local"),
                            time);
            var admission =
                    new PodAdmitHandlers(
                            new SysctlAllowlist(List.of()),
                            new AppArmorValidator(directory),
                            evictionState,
                            () -> false,
                            each -> new PodAdmitResult.Admitted(),
                            new PredicateAdmitHandler(
                                    this, pods, cache::of, allocations, evictions::add));
            var wired =
                    new PodWorkers(
                            new PodWorkerContext(
                                    source,
                                    cache,
                                    executor,
                                    prober,
                                    new TerminationMessageReader(runtime, host),
                                    events,
                                    this,
                                    admission,
                                    resizer,
                                    evictionState,
                                    PodTracer.OFF,
                                    latency -> {},
                                    Duration.ZERO,
                                    ADDRESSES,
                                    time,
                                    time,
                                    PodWorkerContext.unlimited()),
                            time.threads);
            results.setWorkers(wired);
            cache.onChange(wired::wake);
            containers.onExit(cache::relist);
            return wired;
        }

        /** An HTTP handler sends a real request. */
        private ProbeOrHookResult handle(
                @Nullable HTTPGetAction get, Supplier<ProbeOrHookResult> handler) {
            if (get == null) {
                return handler.get();
            }
            time.sleep(REQUEST);
            return time.during(handler);
        }

        @Override
        public @Nullable Pod updateStatus(Pod old, PodStatus status) {
            var written = time.during(() -> api.updateStatus(old, status));
            deliver(written);
            return written;
        }

        @Override
        public void delete(Pod old) {
            deliver(
                    time.during(() -> {
                        api.delete(old);
                        return scenario.resource().get();
                    }));
        }

        @Override
        public void normal(Pod about, @Nullable String container, String reason, String message) {
            record("Normal", about, container, reason, message);
        }

        @Override
        public void warning(Pod about, @Nullable String container, String reason, String message) {
            record("Warning", about, container, reason, message);
        }

        private void record(
                String type, Pod about, @Nullable String container, String reason, String message) {
            scenario.timeline.addEvent(
                    type,
                    reason,
                    container == null ? null : PodContainer.fieldPath(about, container),
                    message);
        }

        @Override
        public Node cached() {
            return node;
        }

        @Override
        public Node current() {
            return node;
        }
    }

    @Override
    public void close() {
        web.close();
        cluster.close();
    }
}
