package dev.kaptan.agent.simulated;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.admission.PredicateAdmitHandler;
import dev.kaptan.agent.admission.PredicateAdmitHandler.NodeSource;
import dev.kaptan.agent.api.ApiConfigMapAndSecretSource;
import dev.kaptan.agent.api.ApiRuntimeClassResolver;
import dev.kaptan.agent.api.PodApiClient;
import dev.kaptan.agent.api.PodEventRecorder;
import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.container.AppArmorValidator;
import dev.kaptan.agent.container.ContainerSpecFactory;
import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.container.SeccompProfileLoader;
import dev.kaptan.agent.container.SysctlAllowlist;
import dev.kaptan.agent.environment.EnvironmentResolver;
import dev.kaptan.agent.eviction.PendingEvictions;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.resize.AllocationCheckpoints;
import dev.kaptan.agent.resize.AllocationManager;
import dev.kaptan.agent.worker.ContainerKiller;
import dev.kaptan.agent.worker.ContainerStarter;
import dev.kaptan.agent.worker.LifecycleHookRunner;
import dev.kaptan.agent.worker.NodeEvictionState;
import dev.kaptan.agent.worker.PodActionExecutor;
import dev.kaptan.agent.worker.PodAdmitHandlers;
import dev.kaptan.agent.worker.PodEventSink;
import dev.kaptan.agent.worker.PodHost;
import dev.kaptan.agent.worker.PodNetworkRules;
import dev.kaptan.agent.worker.PodResizer;
import dev.kaptan.agent.worker.PodWorkerContext;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.agent.worker.TerminationMessageReader;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/**
 * Wires the node agent's Pod workers for a simulated node, without Spring.
 *
 * @param pods the Pods that are bound to the node
 */
record SimulatedPodWorkersFactory(
        SimulationContext context,
        NodeSource node,
        List<String> addresses,
        Supplier<List<Pod>> pods,
        ContainerSimulator simulator,
        ContainerRuntime runtime,
        RuntimePodCache cache,
        PodHost host) {

    /** Never read, because {@link SimulatedPodRewriter} removes the profiles from Pods. */
    private static final Path NO_PROFILES = Path.of("simulated");

    private static final long MEMORY = ContainerSimulator.NODE.memoryBytes();

    PodWorkers create() {
        var threads = BlockingIoThreads.perTask("simulated-pod");
        var events = new PodEventRecorder(context.events());
        var allocations =
                new AllocationManager(
                        new AllocationCheckpoints(uid -> null), pods, cache::of, node::allocatable);
        var resizer = new PodResizer(allocations, PodCgroups.NONE, runtime, events, MEMORY);
        var evictions = new PendingEvictions(cache::requestSync, events);
        var evictionState = evictions.state(pod -> null);
        var workers =
                new PodWorkers(
                        new PodWorkerContext(
                                simulator.pods(),
                                cache,
                                executor(resizer, events, threads),
                                simulator,
                                new TerminationMessageReader(runtime, host),
                                events,
                                new PodApiClient(context.client()),
                                admission(allocations, evictions, evictionState),
                                resizer,
                                evictionState,
                                PodTracer.OFF,
                                latency -> {},
                                Duration.ZERO,
                                addresses,
                                context.clock(),
                                context.timers(),
                                context.syncPermits()),
                        threads);
        cache.onChange(workers::wake);
        return workers;
    }

    private PodAdmitHandlers admission(
            AllocationManager allocations, PendingEvictions evictions, NodeEvictionState state) {
        return new PodAdmitHandlers(
                new SysctlAllowlist(List.of()),
                new AppArmorValidator(NO_PROFILES),
                state,
                () -> false,
                pod -> new PodAdmitResult.Admitted(),
                new PredicateAdmitHandler(node, pods, cache::of, allocations, evictions::add));
    }

    private PodActionExecutor executor(
            PodResizer resizer, PodEventSink events, ExecutorService threads) {
        var hooks = new LifecycleHookRunner(simulator, events);
        var killer =
                new ContainerKiller(
                        simulator.pods(),
                        runtime,
                        hooks,
                        events,
                        threads,
                        context.timers(),
                        context.clock());
        return new PodActionExecutor(
                runtime,
                cache,
                host,
                starter(hooks, killer, events),
                killer,
                resizer,
                PodCgroups.NONE,
                events,
                () -> PodNetworkRules.NONE,
                addresses,
                new SandboxSpecFactory(
                        new ApiRuntimeClassResolver(context.client()), null, "cluster.local"),
                context.clock());
    }

    private ContainerStarter starter(
            LifecycleHookRunner hooks, ContainerKiller killer, PodEventSink events) {
        var capacity =
                Map.of(
                        "cpu", new Quantity(Integer.toString(ContainerSimulator.NODE.cpus())),
                        "memory", new Quantity(Long.toString(MEMORY)));
        return new ContainerStarter(
                runtime,
                host,
                PodCgroups.NONE,
                new EnvironmentResolver(
                        new ApiConfigMapAndSecretSource(context.client()),
                        new ResourceFieldResolver(() -> capacity),
                        host::readEnvFile),
                pod -> Map.of(),
                new ContainerSpecFactory(
                        MEMORY, new SeccompProfileLoader(NO_PROFILES, true, List.of())),
                hooks,
                killer,
                events,
                node::minor,
                addresses);
    }
}
