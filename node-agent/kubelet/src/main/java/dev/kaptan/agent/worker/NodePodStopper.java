package dev.kaptan.agent.worker;

import dev.kaptan.agent.handler.ProbeOrHookRunner;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodActionPlanner;
import dev.kaptan.agent.spec.KubeletRelease;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.ShutdownSpecs;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.concurrent.Futures;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Stops the Pods of a node as their deletion would, with preStop hooks, grace periods and the order
 * of sidecars. It needs neither the agent nor the API server, and marks no Pod as failed (ADR 83).
 *
 * @param killAtOnce selects the containers that must get no chance to clean up
 */
public record NodePodStopper(
        ContainerRuntime runtime, Path nodeDirectory, Predicate<Container> killAtOnce) {

    /** Some operators set a grace period of days, with a hook that waits for other replicas. */
    private static final Duration MAX_GRACE = Duration.ofMinutes(10);

    private static final Duration MAX_CRITICAL_GRACE = Duration.ofMinutes(2);

    /** How long {@link #stop} may take. */
    public static final Duration TIMEOUT = MAX_GRACE.plus(MAX_CRITICAL_GRACE).plusMinutes(1);

    private static final PodEventSink NO_EVENTS =
            new PodEventSink() {
                @Override
                public void normal(
                        Pod pod, @Nullable String container, String reason, String message) {}

                @Override
                public void warning(
                        Pod pod, @Nullable String container, String reason, String message) {}
            };

    /**
     * Stops the containers of the Pods, and then their sandboxes. Critical Pods stop last, because
     * the others may need their volumes and their network.
     *
     * @throws ContainerRuntimeException if the engine does not stop them all
     */
    public void stop(Set<String> podUids) {
        var sandboxes =
                runtime.sandboxes().stream()
                        .filter(each -> podUids.contains(each.pod().uid()))
                        .toList();
        var running =
                runtime.containers().stream()
                        .filter(each -> podUids.contains(each.pod().uid()))
                        .filter(ObservedPod::isRunning)
                        .collect(Collectors.groupingBy(Container::pod));
        var specs = new ShutdownSpecs(new PodDirectories(nodeDirectory));
        var pods = new ArrayList<RunningPod>();
        running.forEach((identity, containers) -> {
            var own = sandboxes.stream().filter(each -> each.pod().equals(identity)).toList();
            pods.add(
                    new RunningPod(
                            specs.read(containers.getFirst()), new ObservedPod(own, containers)));
        });
        stopContainers(pods);
        Futures.forEachConcurrently(sandboxes, each -> runtime.stopSandbox(each.id()));
    }

    private record RunningPod(Pod spec, ObservedPod observed) {

        boolean isCritical() {
            return PodAccessors.isCritical(spec);
        }
    }

    private void stopContainers(List<RunningPod> pods) {
        var timerThread = DelayScheduler.timerThread("stop-timers");
        var threads = BlockingIoThreads.perTask("stop");
        try {
            var timers = DelayScheduler.over(timerThread);
            var hooks =
                    new LifecycleHookRunner(
                            new ProbeOrHookRunner(
                                    runtime, timers, () -> KubeletRelease.LATEST_MINOR),
                            NO_EVENTS);
            for (boolean critical : List.of(false, true)) {
                Futures.forEachConcurrently(
                        pods.stream().filter(pod -> pod.isCritical() == critical).toList(),
                        pod ->
                                stop(
                                        pod,
                                        new ContainerKiller(
                                                uid -> pod.spec(),
                                                runtime,
                                                hooks,
                                                NO_EVENTS,
                                                threads,
                                                timers,
                                                InstantSource.system())));
            }
        } finally {
            threads.shutdownNow();
            timerThread.shutdownNow();
        }
    }

    private void stop(RunningPod pod, ContainerKiller killer) {
        var graceful = new ArrayList<Container>();
        for (var container : pod.observed().containers()) {
            if (killAtOnce.test(container)) {
                runtime.stopContainer(container.id(), Duration.ZERO);
            } else {
                graceful.add(container);
            }
        }
        var spec = pod.spec();
        var limit = pod.isCritical() ? MAX_CRITICAL_GRACE : MAX_GRACE;
        var grace = Collections.min(List.of(PodAccessors.gracePeriod(spec), limit));
        var hostIp = Objects.requireNonNullElse(spec.getStatus().getHostIP(), "localhost");
        var address = PodAccessors.address(spec, pod.observed().latestSandbox(), hostIp);
        for (var kill :
                PodActionPlanner.planStop(spec, new ObservedPod(List.of(), graceful), grace)) {
            killer.kill(spec, (PodAction.KillContainers) kill, address);
        }
    }
}
