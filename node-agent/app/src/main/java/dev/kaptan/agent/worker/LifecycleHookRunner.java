package dev.kaptan.agent.worker;

import dev.kaptan.agent.handler.HookRunner;
import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;

/** Runs a container's postStart and preStop hooks. */
public final class LifecycleHookRunner {
    /**
     * The time limit for a postStart hook, so that it cannot block the Pod worker forever. Upstream
     * has no such limit.
     */
    private static final Duration POST_START_TIMEOUT = Duration.ofMinutes(10);

    private final HookRunner handlerRunner;
    private final PodEventSink events;

    public LifecycleHookRunner(HookRunner handlerRunner, PodEventSink events) {
        this.handlerRunner = handlerRunner;
        this.events = events;
    }

    /** Runs the postStart hook, if any. Returns false if it fails. */
    boolean postStart(Pod pod, ProbeOrHookTarget target) {
        var lifecycle = target.container().spec().getLifecycle();
        if (lifecycle == null || lifecycle.getPostStart() == null) {
            return true;
        }
        var handlerResult = handlerRunner.run(lifecycle.getPostStart(), target, POST_START_TIMEOUT);
        if (!handlerResult.success()) {
            report(pod, target, lifecycle.getPostStart(), "FailedPostStartHook", handlerResult);
        }
        return handlerResult.success();
    }

    static boolean hasPreStop(PodContainer container) {
        var lifecycle = container.spec().getLifecycle();
        return lifecycle != null && lifecycle.getPreStop() != null;
    }

    /** Runs the preStop hook for at most the grace period. */
    void preStop(Pod pod, ProbeOrHookTarget target, Duration grace) {
        var hook = target.container().spec().getLifecycle().getPreStop();
        var handlerResult = handlerRunner.run(hook, target, grace);
        if (!handlerResult.success()) {
            report(pod, target, hook, "FailedPreStopHook", handlerResult);
        }
    }

    private void report(
            Pod pod,
            ProbeOrHookTarget target,
            LifecycleHandler hook,
            String reason,
            ProbeOrHookResult handlerResult) {
        var what =
                hook.getExec() == null
                        ? "Http lifecycle hook"
                        : "Exec lifecycle hook (%s)".formatted(hook.getExec().getCommand());
        var name = target.container().name();
        events.warning(
                pod,
                name,
                reason,
                "%s for Container \"%s\" in Pod \"%s_%s(%s)\" failed - error: %s"
                        .formatted(
                                what,
                                name,
                                pod.getMetadata().getName(),
                                pod.getMetadata().getNamespace(),
                                pod.getMetadata().getUid(),
                                handlerResult.message()));
    }
}
