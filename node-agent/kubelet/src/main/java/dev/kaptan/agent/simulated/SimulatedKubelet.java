package dev.kaptan.agent.simulated;

import dev.kaptan.agent.admission.PredicateAdmitHandler.NodeSource;
import dev.kaptan.agent.lookup.ContainerLookup;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.worker.PodSource;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** The containers and Pod workers of one simulated node. */
public final class SimulatedKubelet {

    private final SimulationContext context;
    private final Supplier<List<Pod>> pods;
    private final ContainerSimulator simulator;
    private final InMemoryContainerRuntime runtime;
    private final RuntimePodCache cache;
    private final SimulatedPodWorkersFactory factory;

    /** The workers; null while the kubelet is stopped. */
    private volatile @Nullable PodWorkers workers;

    SimulatedKubelet(
            String name,
            List<String> podCidrs,
            List<String> addresses,
            NodeSource node,
            PodSource byUid,
            Supplier<List<Pod>> pods,
            SimulationContext context) {
        this.context = context;
        this.pods = pods;
        simulator = new ContainerSimulator(byUid, context.script());
        runtime =
                new InMemoryContainerRuntime(
                        context.clock(), this::behavior, ContainerSimulator.NODE);
        runtime.updatePodCidr(podCidrs);
        var host =
                new SimulatedPodHost(
                        name,
                        context.client(),
                        runtime,
                        context.script(),
                        (plugin, took, succeeded) -> {},
                        context.clock());
        cache = new RuntimePodCache(runtime, host::owns, duration -> {});
        factory =
                new SimulatedPodWorkersFactory(
                        context, node, addresses, pods, simulator, runtime, cache, host);
    }

    /** A delayed exit goes through a timer, so that a later script can cancel it. */
    private SimulatedBehavior behavior(ContainerSpec spec) {
        var behavior = simulator.behavior(spec);
        var lifetime = behavior.lifetime();
        if (lifetime == null || lifetime.isZero()) {
            return behavior;
        }
        context.timers()
                .after(
                        lifetime,
                        () ->
                                exitIfStillScripted(
                                        spec.pod().uid(), spec.name(), spec.attempt(), behavior));
        return SimulatedBehavior.runsForever().writing(behavior.log().toArray(String[]::new));
    }

    private void exitIfStillScripted(
            String uid, String name, int attempt, SimulatedBehavior behavior) {
        var scripted = simulator.scripted(uid, name);
        if (scripted == null
                || !Objects.equals(scripted.process().lifetime(), behavior.lifetime())) {
            return;
        }
        cache.relist();
        var latest = cache.of(uid).latest(name);
        if (latest != null && latest.attempt() == attempt) {
            runtime.end(latest.id(), behavior.exitCode(), behavior.cause());
            cache.relist();
        }
    }

    /** Starts the Pod workers, which adopt the running containers. */
    void start() {
        workers = factory.create();
        resync();
    }

    /** Stops the Pod workers. The containers keep running. */
    void stop() {
        var running = workers;
        workers = null;
        if (running != null) {
            running.close();
        }
    }

    void wake(String uid) {
        var running = workers;
        if (running != null) {
            running.wake(uid);
        }
    }

    void retryConfigErrors(String uid) {
        var running = workers;
        if (running != null) {
            running.retryConfigErrors(uid);
        }
    }

    /** Syncs all Pods, for example after the clock or the script has changed. */
    void resync() {
        cache.relist();
        var uids = new HashSet<>(cache.all().keySet());
        pods.get().forEach(pod -> uids.add(PodAccessors.uid(pod)));
        var running = workers;
        if (running != null) {
            uids.forEach(running::resync);
        }
    }

    boolean isIdle() {
        var running = workers;
        return running == null || running.isIdle();
    }

    /** Makes the running containers that match print a behavior's lines and exit as it says. */
    void apply(BiPredicate<Pod, PodContainer> selector, SimulatedBehavior behavior) {
        for (var container : runtime.containers()) {
            var pod = simulator.pods().pod(container.pod().uid());
            var spec = pod == null ? null : PodContainer.named(pod, container.name());
            if (pod != null && spec != null && selector.test(pod, spec)) {
                runtime.print(container.id(), behavior.log());
                exitAfterLifetime(container, behavior);
            }
        }
    }

    private void exitAfterLifetime(Container container, SimulatedBehavior behavior) {
        var lifetime = behavior.lifetime();
        Runnable exit =
                () ->
                        exitIfStillScripted(
                                container.pod().uid(),
                                container.name(),
                                container.attempt(),
                                behavior);
        if (lifetime != null && lifetime.isZero()) {
            exit.run();
        } else if (lifetime != null) {
            context.timers().after(lifetime, exit);
        }
    }

    /** Returns the containers of a Pod on this node. */
    public ContainerLookup containersOf(Pod pod) {
        return new ContainerLookup(pod, cache.of(PodAccessors.uid(pod)));
    }

    /** Writes a container's log to the sink. Blocks while it follows the log. */
    public void readLogs(String containerId, LogOptions options, LogSink sink)
            throws InterruptedException {
        runtime.readLogs(containerId, options, sink);
    }
}
