package dev.kaptan.agent.probe;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.handler.ProbeRunner;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Runs one worker for each probe of each running container, at the kubelet's times. Periods count
 * from when the node took up the Pod, so a liveness or startup probe does not run at the instant at
 * which its container starts. A readiness probe runs as soon as its initial delay and the startup
 * probe allow, and its periods count from then.
 */
public final class ProbeManager implements Prober {

    /** Receives probe results. */
    public interface ProbeListener {
        void changed(Pod pod);

        /**
         * Called for each probe that failed or could not be run, whatever the failure threshold.
         */
        void unhealthy(Pod pod, String container, String message);

        /** Called for each probe that succeeded with a warning. */
        void warning(Pod pod, String container, String message);
    }

    /**
     * @param containers by container ID; changed only by the Pod's worker
     */
    private record PodProbes(Instant since, Map<String, ContainerProbes> containers) {}

    private final ProbeRunner runner;
    private final ProbeListener listener;
    private final Executor threads;
    private final DelayScheduler timers;
    private final InstantSource clock;
    private final Map<String, PodProbes> pods = new ConcurrentHashMap<>();

    public ProbeManager(
            ProbeRunner runner,
            ProbeListener listener,
            Executor threads,
            DelayScheduler timers,
            InstantSource clock) {
        this.runner = runner;
        this.listener = listener;
        this.threads = threads;
        this.timers = timers;
        this.clock = clock;
    }

    @Override
    public void syncWorkers(Pod pod, ObservedPod observed, @Nullable String address) {
        var probes =
                pods.computeIfAbsent(
                        PodAccessors.uid(pod),
                        uid -> new PodProbes(clock.instant(), new ConcurrentHashMap<>()));
        var exited = new HashSet<>(probes.containers().keySet());
        for (var container : observed.running()) {
            var spec = PodContainer.named(pod, container.name());
            if (!exited.remove(container.id()) && spec != null) {
                var added =
                        new ContainerProbes(
                                pod,
                                new ProbeOrHookTarget(spec, container.id(), address),
                                container);
                probes.containers().put(container.id(), added);
                added.start(probes.since());
            }
        }
        exited.forEach(id ->
                Objects.requireNonNull(probes.containers().remove(id)).stop(ProbeType.values()));
    }

    @Override
    public Map<String, ProbeResults> health(ObservedPod observed) {
        return observed.running().stream().collect(Collectors.toMap(Container::id, this::health));
    }

    private ProbeResults health(Container container) {
        var probes = containersOf(container.pod().uid()).get(container.id());
        return probes == null ? ProbeResults.UNPROBED : probes.results;
    }

    @Override
    public void stopLivenessAndStartup(String uid) {
        containersOf(uid)
                .values()
                .forEach(each -> each.stop(ProbeType.LIVENESS, ProbeType.STARTUP));
    }

    @Override
    public void stop(String uid) {
        containersOf(uid).values().forEach(each -> each.stop(ProbeType.values()));
        pods.remove(uid);
    }

    private Map<String, ContainerProbes> containersOf(String uid) {
        var probes = pods.get(uid);
        return probes == null ? Map.of() : probes.containers();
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

    /** The workers and results of one container instance. */
    private final class ContainerProbes {
        private final Pod pod;
        private final ProbeOrHookTarget target;
        private final Instant startedAt;
        private volatile ProbeResults results;
        private final Map<ProbeType, ProbeWorker> workers = new EnumMap<>(ProbeType.class);

        ContainerProbes(Pod pod, ProbeOrHookTarget target, Container container) {
            this.pod = pod;
            this.target = target;
            startedAt = ((ContainerState.Running) container.state()).startedAt();
            results = reportedResults(pod, container);
        }

        void start(Instant periodsSince) {
            long elapsed = Duration.between(periodsSince, clock.instant()).toMillis();
            var firstTicks = new EnumMap<ProbeType, Duration>(ProbeType.class);
            for (var kind : ProbeType.values()) {
                var probe = kind.of(target.container());
                if (probe != null) {
                    var times = ProbeSchedule.of(probe);
                    workers.put(kind, worker(kind, probe, times));
                    long period = times.period().toMillis();
                    firstTicks.put(
                            kind,
                            kind == ProbeType.READINESS
                                    ? untilFirstReadinessProbe()
                                    : Duration.ofMillis(period - Math.floorMod(elapsed, period)));
                }
            }
            workers.forEach((kind, worker) ->
                    worker.tickAfter(Objects.requireNonNull(firstTicks.get(kind))));
        }

        private ProbeWorker worker(ProbeType kind, Probe probe, ProbeSchedule times) {
            // A readiness probe's first tick is at the end of its delay.
            var delayEnd =
                    kind == ProbeType.READINESS
                            ? Instant.MIN
                            : startedAt.plus(times.initialDelay());
            return new ProbeWorker(
                    times,
                    () ->
                            !clock.instant().isBefore(delayEnd)
                                    && hasStarted() != (kind == ProbeType.STARTUP),
                    () -> runner.run(probe, target, times.timeout()),
                    result -> report(kind, result),
                    result -> onResult(kind, result),
                    threads,
                    timers,
                    clock);
        }

        private Duration untilFirstReadinessProbe() {
            var times =
                    ProbeSchedule.of(
                            Objects.requireNonNull(ProbeType.READINESS.of(target.container())));
            var left = Duration.between(clock.instant(), startedAt.plus(times.initialDelay()));
            return left.isNegative() ? Duration.ZERO : left;
        }

        private boolean hasStarted() {
            return ProbeType.STARTUP.of(target.container()) == null
                    || results.startup() == ProbeResult.SUCCESS;
        }

        private void onResult(ProbeType kind, ProbeResult result) {
            synchronized (this) {
                results = kind.with(results, result);
            }
            if (kind == ProbeType.STARTUP
                    || (kind == ProbeType.LIVENESS && result == ProbeResult.FAILURE)) {
                stop(kind); // final for this instance
            }
            var readiness = workers.get(ProbeType.READINESS);
            if (kind == ProbeType.STARTUP && readiness != null) {
                readiness.tickAfter(untilFirstReadinessProbe());
            }
            listener.changed(pod);
        }

        private void report(ProbeType kind, ProbeOrHookResult result) {
            var name = target.container().name();
            var probe = kind.displayName() + " probe ";
            switch (result.outcome()) {
                case SUCCESS -> {}
                case WARNING -> listener.warning(pod, name, probe + "warning: " + result.message());
                case FAILURE ->
                        listener.unhealthy(pod, name, probe + "failed: " + result.message());
                case ERROR ->
                        listener.unhealthy(
                                pod,
                                name,
                                probe
                                        + "errored and resulted in unknown state: "
                                        + result.message());
            }
        }

        void stop(ProbeType... kinds) {
            Arrays.stream(kinds)
                    .map(workers::get)
                    .filter(Objects::nonNull)
                    .forEach(ProbeWorker::stop);
        }
    }
}
