package dev.kaptan.agent.worker;

import dev.kaptan.agent.handler.HandlerTarget;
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

/** Ends containers gracefully, several at a time. */
public final class ContainerKiller {

    /** Every container gets its signal, however little is left of the grace period (upstream). */
    private static final Duration LEAST_GRACE = Duration.ofSeconds(2);

    /**
     * A container under way to its end.
     *
     * @param deadline when it is killed at the latest
     * @param hastened done once it was stopped before its time
     */
    private record Termination(
            Container container, Instant deadline, CompletableFuture<@Nullable Void> hastened) {}

    private final PodSource pods;
    private final ContainerRuntime runtime;
    private final LifecycleHookRunner hooks;
    private final PodEvents events;
    private final ExecutorService threads;
    private final InstantSource clock;
    private final Map<String, Termination> endings = new ConcurrentHashMap<>();

    public ContainerKiller(
            PodSource pods,
            ContainerRuntime runtime,
            LifecycleHookRunner hooks,
            PodEvents events,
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
     * Returns when all have ended.
     *
     * @param pod as it was when the step was planned; it may have got less time since
     * @param address of the Pod, for its pre-stop hooks
     */
    void kill(Pod pod, PodAction.KillContainers kill, String address) {
        var stopOrder = new TerminationOrdering(kill.targets());
        kill.targets().forEach(this::begin);
        var uid = PodAccessors.uid(pod);
        hasten(uid, pods.pod(uid));
        inParallel(
                kill.targets(),
                target -> {
                    try {
                        killOne(pod, target, address, stopOrder);
                    } finally {
                        stopOrder.ended(target.turn());
                    }
                });
    }

    /** Without a specification there are no hooks to run. */
    void killOrphans(PodAction.KillContainers kill) {
        inParallel(
                kill.targets(),
                target -> stop(target.container(), clock.instant().plus(target.grace())));
    }

    private void begin(PodAction.KillTarget target) {
        var container = target.container();
        var deadline = clock.instant().plus(target.grace());
        endings.put(container.id(), new Termination(container, deadline, new CompletableFuture<>()));
    }

    private void killOne(Pod pod, PodAction.KillTarget target, String address, TerminationOrdering stopOrder) {
        var container = target.container();
        var ending = Objects.requireNonNull(endings.get(container.id()));
        events.normal(pod, container.name(), "Killing", target.message());
        try {
            var hook = preStop(pod, target, ending, address);
            CompletableFuture.anyOf(hook, ending.hastened()).join();
            stopOrder.await(target.turn(), left(ending.deadline()));
            stop(container, ending.deadline());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            endings.remove(container.id());
        }
    }

    private CompletableFuture<Void> preStop(
            Pod pod, PodAction.KillTarget target, Termination ending, String address) {
        var container = target.container();
        var spec = PodContainer.named(pod, container.name());
        if (spec == null || !LifecycleHookRunner.hasPreStop(spec) || !left(ending.deadline()).isPositive()) {
            return CompletableFuture.completedFuture(null);
        }
        var hooked = new HandlerTarget(spec, container.id(), address);
        return CompletableFuture.runAsync(
                () -> hooks.preStop(pod, hooked, target.grace()), threads);
    }

    private void stop(Container container, Instant deadline) {
        var left = left(deadline);
        runtime.stopContainer(container.id(), left.compareTo(LEAST_GRACE) < 0 ? LEAST_GRACE : left);
    }

    private Duration left(Instant deadline) {
        return Duration.between(clock.instant(), deadline);
    }

    /**
     * A Pod that is ending may have been deleted again, with less time: its containers are killed
     * at the earlier deadline. Returns at once.
     *
     * @param pod as it is now; null if its object is gone, so that nothing is left to wait for
     */
    void hasten(String uid, @Nullable Pod pod) {
        if (endings.isEmpty() || pod != null && !PodAccessors.deleted(pod)) {
            return;
        }
        var grace = pod == null ? Duration.ZERO : PodAccessors.grace(pod);
        var deadline = clock.instant().plus(grace);
        for (var ending : endings.values()) {
            if (ending.container().pod().uid().equals(uid)
                    && deadline.isBefore(ending.deadline())
                    && endings.replace(
                            ending.container().id(),
                            ending,
                            new Termination(ending.container(), deadline, ending.hastened()))) {
                threads.execute(() -> stopAt(deadline, ending));
            }
        }
    }

    private void stopAt(Instant deadline, Termination ending) {
        try {
            Thread.sleep(left(deadline));
            if (endings.containsKey(ending.container().id())) {
                stop(ending.container(), deadline);
                ending.hastened().complete(null);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void inParallel(List<PodAction.KillTarget> targets, Consumer<PodAction.KillTarget> end) {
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
