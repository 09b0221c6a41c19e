package dev.kaptan.agent.assembly;

import dev.kaptan.agent.admission.PredicateAdmitHandler;
import dev.kaptan.agent.api.InformerServiceEnvSource;
import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.container.AppArmorValidator;
import dev.kaptan.agent.container.ContainerSpecFactory;
import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.container.SeccompProfileLoader;
import dev.kaptan.agent.container.SysctlAllowlist;
import dev.kaptan.agent.environment.EnvironmentResolver;
import dev.kaptan.agent.handler.ProbeOrHookRunner;
import dev.kaptan.agent.metrics.PodWorkerMetrics;
import dev.kaptan.agent.node.HostMemory;
import dev.kaptan.agent.probe.PauseLease;
import dev.kaptan.agent.probe.ProbeManager;
import dev.kaptan.agent.probe.Prober;
import dev.kaptan.agent.resize.AllocationCheckpoints;
import dev.kaptan.agent.resize.AllocationManager;
import dev.kaptan.agent.worker.ContainerKiller;
import dev.kaptan.agent.worker.ContainerStarter;
import dev.kaptan.agent.worker.LifecycleHookRunner;
import dev.kaptan.agent.worker.NodeEvictionState;
import dev.kaptan.agent.worker.PodActionExecutor;
import dev.kaptan.agent.worker.PodAdmitHandlers;
import dev.kaptan.agent.worker.PodResizer;
import dev.kaptan.agent.worker.PodWorkerContext;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.ProbeResultListener;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.agent.worker.TerminationMessageReader;

import io.fabric8.kubernetes.api.model.Service;

import java.nio.file.Path;

/** Wires the Pod workers. */
record PodWorkersFactory(
        AgentContext context,
        RuntimeParts base,
        PodHostParts host,
        HostNetwork network,
        RuntimePodCache view,
        EvictionParts eviction,
        PodCgroups cgroups) {

    PodWorkers create() {
        var properties = context.properties();
        var allocations =
                new AllocationManager(
                        new AllocationCheckpoints(uid ->
                                properties.simulated() ? null : host.directories.allocation(uid)),
                        base.pods::all,
                        view::of,
                        base.node::allocatable);
        var resizes =
                new PodResizer(allocations, cgroups, base.runtime, base.events, HostMemory.bytes());
        var handlers = new ProbeOrHookRunner(base.runtime, base.timers, base.node::minor);
        var hooks =
                new LifecycleHookRunner(
                        properties.simulated() ? base.simulator : handlers, base.events);
        var probeResults = new ProbeResultListener(base.events);
        Prober prober =
                properties.simulated()
                        ? base.simulator
                        : new ProbeManager(
                                new PauseLease(properties.dataDir(), context.clock())
                                        .guard(handlers),
                                probeResults,
                                base.threads,
                                base.timers,
                                context.clock());
        var capacity = eviction.pending.state(eviction.pressure::rejectionMessage);
        var workers =
                new PodWorkers(
                        new PodWorkerContext(
                                base.pods,
                                view,
                                actions(hooks, resizes),
                                prober,
                                new TerminationMessageReader(base.runtime, host.podHost),
                                base.events,
                                base.api,
                                admitHandlers(allocations, capacity),
                                resizes,
                                capacity,
                                PodWorkerMetrics.of(context.tracer(), context.meters()),
                                PodWorkerMetrics.startTimer(context.meters())::record,
                                properties.syncFrequency(),
                                properties.addresses(),
                                context.clock(),
                                base.timers,
                                PodWorkerContext.unlimited()),
                        base.threads);
        probeResults.setWorkers(workers);
        host.configWatcher.onChange(workers::retryConfigErrors);
        return workers;
    }

    private PodActionExecutor actions(LifecycleHookRunner hooks, PodResizer resizes) {
        var properties = context.properties();
        var kills =
                new ContainerKiller(
                        base.pods,
                        base.runtime,
                        hooks,
                        base.events,
                        base.threads,
                        base.timers,
                        context.clock());
        var starts =
                new ContainerStarter(
                        base.runtime,
                        host.podHost,
                        cgroups,
                        new EnvironmentResolver(
                                base.configSource, host.resources, host.podHost::readEnvFile),
                        new InformerServiceEnvSource(context.informers().of(Service.class)),
                        new ContainerSpecFactory(
                                HostMemory.bytes(),
                                new SeccompProfileLoader(
                                        properties.dataDir().resolve("seccomp"),
                                        properties.seccompDefault(),
                                        properties.nodeMounts())),
                        hooks,
                        kills,
                        base.events,
                        base.node::minor,
                        properties.addresses());

        return new PodActionExecutor(
                base.runtime,
                view,
                host.podHost,
                starts,
                kills,
                resizes,
                cgroups,
                base.events,
                network::rules,
                properties.addresses(),
                new SandboxSpecFactory(
                        base.classes, properties.hostPortAddress(), properties.clusterDomain()),
                context.clock());
    }

    private PodAdmitHandlers admitHandlers(
            AllocationManager allocations, NodeEvictionState capacity) {
        return new PodAdmitHandlers(
                new SysctlAllowlist(context.properties().allowedUnsafeSysctls()),
                new AppArmorValidator(Path.of("/sys/module/apparmor/parameters/enabled")),
                capacity,
                eviction.shutdown::isInProgress,
                host.plugins.devicePlugins::admit,
                new PredicateAdmitHandler(
                        base.node, base.pods::all, view::of, allocations, eviction.pending::add));
    }
}
