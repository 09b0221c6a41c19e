package dev.kaptan.agent.probe;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookRunner;
import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs one worker for each probe of each running container. */
public final class ProbeManager implements Prober {

    /** Receives probe results. */
    public interface ProbeListener {
        void changed(Pod pod);

        /** Called for each failed probe, even if the failure threshold is not reached yet. */
        void unhealthy(Pod pod, String container, String message);

        /** Called for each probe that succeeded with a warning. */
        void warning(Pod pod, String container, String message);
    }

    private record ProbeKey(String uid, String containerId, ProbeType kind) {}

    private final ProbeOrHookRunner handlerRunner;
    private final ProbeListener listener;
    private final ExecutorService threads;
    private final InstantSource clock;
    private final Map<ProbeKey, Future<?>> workers = new ConcurrentHashMap<>();
    private final Map<String, ProbeResults> health = new ConcurrentHashMap<>();

    public ProbeManager(
            ProbeOrHookRunner handlerRunner,
            ProbeListener listener,
            ExecutorService threads,
            InstantSource clock) {
        this.handlerRunner = handlerRunner;
        this.listener = listener;
        this.threads = threads;
        this.clock = clock;
    }

    @Override
    public void syncWorkers(Pod pod, ObservedPod observed, @Nullable String address) {
        var uid = pod.getMetadata().getUid();
        var running = observed.running();
        var ids = running.stream().map(Container::id).collect(Collectors.toSet());
        stopAllExcept(uid, ids);
        for (var container : running) {
            var spec = PodContainer.named(pod, container.name());
            if (spec != null) {
                syncWorkers(pod, new ProbeOrHookTarget(spec, container.id(), address), container);
            }
        }
    }

    private void syncWorkers(Pod pod, ProbeOrHookTarget target, Container container) {
        var started = new CountDownLatch(1);
        for (var kind : ProbeType.values()) {
            if (kind.of(target.container()) != null) {
                health.computeIfAbsent(container.id(), id -> reportedResults(pod, container));
                workers.computeIfAbsent(
                        new ProbeKey(container.pod().uid(), container.id(), kind),
                        key -> threads.submit(loop(pod, target, container, kind, started)));
            }
        }
    }

    /**
     * @param started opens when the startup probe succeeds, so that readiness is probed at once
     */
    private ProbeWorker loop(
            Pod pod,
            ProbeOrHookTarget target,
            Container container,
            ProbeType kind,
            CountDownLatch started) {
        var probe = Objects.requireNonNull(kind.of(target.container()));
        var times = ProbeSchedule.of(probe);
        var startedAt = ((ContainerState.Running) container.state()).startedAt();
        return new ProbeWorker(
                times,
                () -> handlerRunner.run(probe, target, times.timeout()),
                () -> isDue(target, kind),
                probeResult -> {
                    onResult(pod, container.id(), kind, probeResult);
                    if (kind == ProbeType.STARTUP && probeResult == ProbeResult.SUCCESS) {
                        started.countDown();
                    }
                },
                result -> report(pod, container.name(), kind, result),
                startedAt,
                clock,
                Thread::sleep,
                kind == ProbeType.READINESS
                        ? period -> {
                            var unused = started.await(period.toNanos(), TimeUnit.NANOSECONDS);
                        }
                        : Thread::sleep);
    }

    /**
     * Returns the results that the Pod's status has for a container, so that a restart of the agent
     * neither repeats a startup probe nor makes a ready container unready.
     */
    private static ProbeResults reportedResults(Pod pod, Container container) {
        return PodAccessors.status(pod, container.name())
                .filter(status ->
                        String.valueOf(status.getContainerID()).endsWith("://" + container.id()))
                .map(status ->
                        ProbeResults.UNPROBED
                                .withStartup(successIf(status.getStarted()))
                                .withReadiness(successIf(status.getReady())))
                .orElse(ProbeResults.UNPROBED);
    }

    private static ProbeResult successIf(@Nullable Boolean reported) {
        return Boolean.TRUE.equals(reported) ? ProbeResult.SUCCESS : ProbeResult.UNKNOWN;
    }

    private boolean isDue(ProbeOrHookTarget target, ProbeType kind) {
        boolean hasStartup = target.container().spec().getStartupProbe() != null;
        boolean started = of(target.containerId()).startup() == ProbeResult.SUCCESS;
        return kind == ProbeType.STARTUP ? !started : !hasStartup || started;
    }

    private void onResult(Pod pod, String containerId, ProbeType kind, ProbeResult probeResult) {
        health.compute(
                containerId,
                (id, old) -> kind.with(old == null ? ProbeResults.UNPROBED : old, probeResult));
        listener.changed(pod);
    }

    private ProbeResults of(String containerId) {
        return health.getOrDefault(containerId, ProbeResults.UNPROBED);
    }

    @Override
    public Map<String, ProbeResults> health(ObservedPod observed) {
        return observed.running().stream()
                .collect(Collectors.toMap(Container::id, c -> of(c.id())));
    }

    @Override
    public void stop(String uid) {
        stopAllExcept(uid, Set.of());
    }

    private void stopAllExcept(String uid, Set<String> containerIds) {
        workers.forEach((key, loop) -> {
            if (key.uid.equals(uid) && !containerIds.contains(key.containerId)) {
                loop.cancel(true);
                workers.remove(key);
                health.remove(key.containerId);
            }
        });
    }

    private void report(Pod pod, String container, ProbeType kind, ProbeOrHookResult result) {
        if (result.success()) {
            listener.warning(
                    pod, container, kind.displayName() + " probe warning: " + result.message());
        } else {
            listener.unhealthy(
                    pod, container, kind.displayName() + " probe failed: " + result.message());
        }
    }
}
