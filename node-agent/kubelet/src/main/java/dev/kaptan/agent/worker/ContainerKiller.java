package dev.kaptan.agent.worker;

import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Stops containers gracefully and concurrently. */
public final class ContainerKiller {

    /**
     * As upstream, a container gets at least this long between its stop signal and being killed.
     */
    private static final Duration MIN_GRACE_PERIOD = Duration.ofSeconds(2);

    /** A container that is being stopped. */
    private static final class Termination {
        final Pod pod;
        final PodAction.KillTarget target;

        /** When the container is killed if it is still running. */
        volatile Instant deadline;

        final CompletableFuture<@Nullable Void> expired = new CompletableFuture<>();
        final CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();
        volatile boolean signaled;

        Termination(Pod pod, PodAction.KillTarget target, Instant now) {
            this.pod = pod;
            this.target = target;
            this.deadline = now.plus(target.grace());
        }

        /** Returns whether the deadline has moved. It never moves to a later time. */
        synchronized boolean shortenTo(Instant earlier) {
            boolean moves = earlier.isBefore(deadline);
            if (moves) {
                deadline = earlier;
            }
            return moves;
        }
    }

    private final PodSource pods;
    private final ContainerRuntime runtime;
    private final LifecycleHookRunner hooks;
    private final PodEventSink events;
    private final ExecutorService threads;
    private final DelayScheduler timers;
    private final InstantSource clock;

    /** By the UID of their Pod, whose worker runs one action at a time. */
    private final Map<String, List<Termination>> terminations = new ConcurrentHashMap<>();

    public ContainerKiller(
            PodSource pods,
            ContainerRuntime runtime,
            LifecycleHookRunner hooks,
            PodEventSink events,
            ExecutorService threads,
            DelayScheduler timers,
            InstantSource clock) {
        this.pods = pods;
        this.runtime = runtime;
        this.hooks = hooks;
        this.events = events;
        this.threads = threads;
        this.timers = timers;
        this.clock = clock;
    }

    /**
     * Stops the containers and blocks until all have exited.
     *
     * @param pod the Pod when the action was planned; its grace period may be shorter by now
     * @param address the Pod IP, which preStop hooks connect to; null if it has none
     */
    void kill(Pod pod, PodAction.KillContainers kill, @Nullable String address) {
        var uid = PodAccessors.uid(pod);
        var all =
                kill.targets().stream()
                        .map(target -> new Termination(pod, target, clock.instant()))
                        .toList();
        terminations.put(uid, all);
        try {
            shortenGracePeriod(uid, pods.pod(uid));
            inParallel(all, termination -> killOne(termination, all, address));
        } finally {
            terminations.remove(uid);
        }
    }

    /** Stops the containers of a Pod that this agent has never seen, so no preStop hooks run. */
    void killOrphans(PodAction.KillContainers kill) {
        inParallel(kill.targets(), target -> stop(target, clock.instant().plus(target.grace())));
    }

    private void killOne(Termination termination, List<Termination> all, @Nullable String address) {
        var target = termination.target;
        try {
            events.normal(termination.pod, target.container().name(), "Killing", target.message());
            awaitWithinGracePeriod(preStop(termination, address), termination);
            awaitWithinGracePeriod(predecessors(target, all), termination);
            if (!Thread.currentThread().isInterrupted()) {
                termination.signaled = true;
                stop(target, termination.deadline);
            }
        } finally {
            termination.stopped.complete(null);
        }
    }

    private CompletableFuture<?> preStop(Termination termination, @Nullable String address) {
        var target = termination.target;
        var spec = PodContainer.named(termination.pod, target.container().name());
        if (spec == null || !LifecycleHookRunner.hasPreStop(spec) || target.grace().isZero()) {
            return CompletableFuture.completedFuture(null);
        }
        var hooked = new ProbeOrHookTarget(spec, target.container().id(), address);
        return CompletableFuture.runAsync(
                () -> hooks.preStop(termination.pod, hooked, target.grace()), threads);
    }

    private static CompletableFuture<?> predecessors(
            PodAction.KillTarget target, List<Termination> all) {
        return CompletableFuture.allOf(
                all.stream()
                        .filter(other -> target.stopsAfter(other.target))
                        .map(other -> other.stopped)
                        .toArray(CompletableFuture[]::new));
    }

    private void awaitWithinGracePeriod(CompletableFuture<?> done, Termination termination) {
        if (!done.isDone()) {
            var expired = termination.expired;
            timers.after(remaining(termination.deadline), () -> expired.complete(null));
            await(CompletableFuture.anyOf(done, expired));
        }
    }

    private void stop(PodAction.KillTarget target, Instant deadline) {
        var left = remaining(deadline);
        runtime.stopContainer(
                target.container().id(),
                left.compareTo(MIN_GRACE_PERIOD) < 0 ? MIN_GRACE_PERIOD : left);
    }

    private Duration remaining(Instant deadline) {
        return Duration.between(clock.instant(), deadline);
    }

    /**
     * Kills a terminating Pod's containers sooner if the Pod was deleted again with a shorter grace
     * period. Does not block.
     *
     * @param pod the current Pod, or null if it no longer exists
     */
    void shortenGracePeriod(String uid, @Nullable Pod pod) {
        if (pod != null && !PodAccessors.isDeleted(pod)) {
            return;
        }
        for (var termination : terminations.getOrDefault(uid, List.of())) {
            var grace =
                    pod == null
                            ? PodLifecycleState.gracePeriodAfterRemoval(termination.pod)
                            : PodLifecycleState.deletionGracePeriod(pod);
            if (termination.shortenTo(clock.instant().plus(grace))) {
                timers.after(grace, () -> expire(termination));
            }
        }
    }

    /** A request to stop that is under way has the longer timeout, so another one overtakes it. */
    private void expire(Termination termination) {
        if (termination.signaled && !termination.stopped.isDone() && !threads.isShutdown()) {
            threads.execute(() -> stop(termination.target, termination.deadline));
        }
        termination.expired.complete(null);
    }

    private <T> void inParallel(List<T> targets, Consumer<T> end) {
        List<? extends Future<?>> ends =
                targets.stream().map(target -> threads.submit(() -> end.accept(target))).toList();
        ends.forEach(ContainerKiller::await);
    }

    private static void await(Future<?> end) {
        try {
            end.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException(e.getCause());
        }
    }
}
