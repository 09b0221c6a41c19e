package dev.kaptan.agent.worker;

import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    /**
     * A container that is being stopped.
     *
     * @param deadline the time at which the container is killed if it is still running
     * @param stoppedEarly completes when a shortened grace period has stopped the container
     */
    private record Termination(
            Container container,
            Instant deadline,
            CompletableFuture<@Nullable Void> stoppedEarly) {}

    private final PodSource pods;
    private final ContainerRuntime runtime;
    private final LifecycleHookRunner hooks;
    private final PodEventSink events;
    private final ExecutorService threads;
    private final InstantSource clock;
    private final Map<String, Termination> terminations = new ConcurrentHashMap<>();

    public ContainerKiller(
            PodSource pods,
            ContainerRuntime runtime,
            LifecycleHookRunner hooks,
            PodEventSink events,
            ExecutorService threads,
            InstantSource clock) {
        this.pods = pods;
        this.runtime = runtime;
        this.hooks = hooks;
        this.events = events;
        this.threads = threads;
        this.clock = clock;
    }

    /**
     * Stops the containers and blocks until all have exited.
     *
     * @param pod the Pod when the action was planned; its grace period may be shorter by now
     * @param address the Pod IP, which preStop hooks connect to; null if it has none
     */
    void kill(Pod pod, PodAction.KillContainers kill, @Nullable String address) {
        var terminationOrdering = new TerminationOrdering(kill.targets());
        kill.targets().forEach(this::begin);
        var uid = PodAccessors.uid(pod);
        shortenGracePeriod(uid, pods.pod(uid));
        inParallel(
                kill.targets(),
                target -> {
                    try {
                        killOne(pod, target, address, terminationOrdering);
                    } finally {
                        terminationOrdering.markStopped(target.order());
                    }
                });
    }

    /** Stops the containers of an orphaned Pod. Its spec is gone, so no preStop hooks run. */
    void killOrphans(PodAction.KillContainers kill) {
        inParallel(
                kill.targets(),
                target -> stop(target.container(), clock.instant().plus(target.grace())));
    }

    private void begin(PodAction.KillTarget target) {
        var container = target.container();
        var deadline = clock.instant().plus(target.grace());
        terminations.put(
                container.id(), new Termination(container, deadline, new CompletableFuture<>()));
    }

    private void killOne(
            Pod pod,
            PodAction.KillTarget target,
            @Nullable String address,
            TerminationOrdering terminationOrdering) {
        var container = target.container();
        var termination = Objects.requireNonNull(terminations.get(container.id()));
        events.normal(pod, container.name(), "Killing", target.message());
        try {
            var hook = preStop(pod, target, termination, address);
            CompletableFuture.anyOf(hook, termination.stoppedEarly()).join();
            terminationOrdering.await(target.order(), remaining(termination.deadline()));
            stop(container, termination.deadline());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            terminations.remove(container.id());
        }
    }

    private CompletableFuture<Void> preStop(
            Pod pod,
            PodAction.KillTarget target,
            Termination termination,
            @Nullable String address) {
        var container = target.container();
        var spec = PodContainer.named(pod, container.name());
        if (spec == null
                || !LifecycleHookRunner.hasPreStop(spec)
                || !remaining(termination.deadline()).isPositive()) {
            return CompletableFuture.completedFuture(null);
        }
        var hooked = new ProbeOrHookTarget(spec, container.id(), address);
        return CompletableFuture.runAsync(
                () -> hooks.preStop(pod, hooked, target.grace()), threads);
    }

    private void stop(Container container, Instant deadline) {
        var left = remaining(deadline);
        runtime.stopContainer(
                container.id(), left.compareTo(MIN_GRACE_PERIOD) < 0 ? MIN_GRACE_PERIOD : left);
    }

    private Duration remaining(Instant deadline) {
        return Duration.between(clock.instant(), deadline);
    }

    /**
     * Kills a terminating Pod's containers sooner if the Pod was deleted again with a shorter grace
     * period. Does not block.
     *
     * @param pod the current Pod, or null if it no longer exists, which means a grace period of
     *     zero
     */
    void shortenGracePeriod(String uid, @Nullable Pod pod) {
        if (terminations.isEmpty() || pod != null && !PodAccessors.isDeleted(pod)) {
            return;
        }
        var grace = pod == null ? Duration.ZERO : PodAccessors.gracePeriod(pod);
        var deadline = clock.instant().plus(grace);
        for (var termination : terminations.values()) {
            if (termination.container().pod().uid().equals(uid)
                    && deadline.isBefore(termination.deadline())
                    && terminations.replace(
                            termination.container().id(),
                            termination,
                            new Termination(
                                    termination.container(),
                                    deadline,
                                    termination.stoppedEarly()))) {
                threads.execute(() -> stopAt(deadline, termination));
            }
        }
    }

    private void stopAt(Instant deadline, Termination termination) {
        try {
            Thread.sleep(remaining(deadline));
            if (terminations.containsKey(termination.container().id())) {
                stop(termination.container(), deadline);
                termination.stoppedEarly().complete(null);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void inParallel(
            List<PodAction.KillTarget> targets, Consumer<PodAction.KillTarget> end) {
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
