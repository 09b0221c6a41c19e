package dev.kaptan.agent.probe;

import dev.kaptan.agent.handler.HandlerRunner;
import dev.kaptan.agent.handler.HandlerTarget;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** Keeps one loop for each probe of each running container. */
public final class ProbeManager {

    /** Told of what probes find. */
    public interface ProbeListener {
        void changed(Pod pod);

        /** One probe failed; the verdict may not have changed yet. */
        void unhealthy(Pod pod, String container, String message);
    }

    private record ProbeKey(String uid, String containerId, ProbeType kind) {}

    private final HandlerRunner actions;
    private final ProbeListener listener;
    private final ExecutorService threads;
    private final InstantSource clock;
    private final Map<ProbeKey, Future<?>> loops = new ConcurrentHashMap<>();
    private final Map<String, ProbeResults> health = new ConcurrentHashMap<>();

    public ProbeManager(
            HandlerRunner actions, ProbeListener listener, ExecutorService threads, InstantSource clock) {
        this.actions = actions;
        this.listener = listener;
        this.threads = threads;
        this.clock = clock;
    }

    /**
     * Starts the loops of what runs and stops those of what does not.
     *
     * @param address of the Pod
     */
    public void follow(Pod pod, ObservedPod observed, String address) {
        var uid = pod.getMetadata().getUid();
        var running = observed.running();
        var ids = running.stream().map(Container::id).collect(Collectors.toSet());
        stopAllBut(uid, ids);
        for (var container : running) {
            var spec = PodContainer.named(pod, container.name());
            if (spec != null) {
                follow(pod, new HandlerTarget(spec, container.id(), address), container);
            }
        }
    }

    private void follow(Pod pod, HandlerTarget target, Container container) {
        for (var kind : ProbeType.values()) {
            if (kind.of(target.container()) != null) {
                loops.computeIfAbsent(
                        new ProbeKey(container.pod().uid(), container.id(), kind),
                        key -> threads.submit(loop(pod, target, container, kind)));
            }
        }
    }

    private ProbeWorker loop(Pod pod, HandlerTarget target, Container container, ProbeType kind) {
        var probe = Objects.requireNonNull(kind.of(target.container()));
        var times = ProbeSchedule.of(probe);
        var startedAt = ((ContainerState.Running) container.state()).startedAt();
        return new ProbeWorker(
                times,
                () -> actions.run(probe, target, times.timeout()),
                () -> isDue(target, kind),
                verdict -> judged(pod, container.id(), kind, verdict),
                message ->
                        listener.unhealthy(
                                pod, container.name(), kind.word() + " probe failed: " + message),
                startedAt,
                clock,
                Thread::sleep);
    }

    private boolean isDue(HandlerTarget target, ProbeType kind) {
        boolean hasStartup = target.container().spec().getStartupProbe() != null;
        boolean started = of(target.containerId()).startup() == ProbeResult.SUCCESS;
        return kind == ProbeType.STARTUP ? !started : !hasStartup || started;
    }

    private void judged(Pod pod, String containerId, ProbeType kind, ProbeResult verdict) {
        health.compute(
                containerId, (id, old) -> kind.with(old == null ? ProbeResults.UNPROBED : old, verdict));
        listener.changed(pod);
    }

    private ProbeResults of(String containerId) {
        return health.getOrDefault(containerId, ProbeResults.UNPROBED);
    }

    /** What is known of a Pod's running containers, by container id. */
    public Map<String, ProbeResults> health(ObservedPod observed) {
        return observed.running().stream()
                .collect(Collectors.toMap(Container::id, c -> of(c.id())));
    }

    /** Stops all probes of an ending Pod. */
    public void stop(String uid) {
        stopAllBut(uid, Set.of());
    }

    private void stopAllBut(String uid, Set<String> containerIds) {
        loops.forEach((key, loop) -> {
            if (key.uid.equals(uid) && !containerIds.contains(key.containerId)) {
                loop.cancel(true);
                loops.remove(key);
                health.remove(key.containerId);
            }
        });
    }
}
