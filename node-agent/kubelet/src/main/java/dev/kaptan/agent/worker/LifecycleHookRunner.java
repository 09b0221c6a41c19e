package dev.kaptan.agent.worker;

import dev.kaptan.agent.handler.HookRunner;
import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;

/** Runs a container's postStart and preStop hooks. */
public final class LifecycleHookRunner {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleHookRunner.class);

    /**
     * The time limit for a postStart hook, so that it cannot block the Pod worker forever. Upstream
     * has no such limit.
     */
    private static final Duration POST_START_TIMEOUT = Duration.ofMinutes(10);

    /**
     * How long a preStop hook may outlast the grace period. Its container is killed before that.
     */
    private static final Duration PRE_STOP_OVERRUN = Duration.ofMinutes(1);

    private final HookRunner handlerRunner;
    private final PodEventSink events;

    public LifecycleHookRunner(HookRunner handlerRunner, PodEventSink events) {
        this.handlerRunner = handlerRunner;
        this.events = events;
    }

    /** Runs the postStart hook, if any. Returns why it failed, or null if it did not. */
    @Nullable String postStart(Pod pod, ProbeOrHookTarget target) {
        var lifecycle = target.container().spec().getLifecycle();
        var hook = lifecycle == null ? null : lifecycle.getPostStart();
        if (hook == null) {
            return null;
        }
        var result = run(pod, "PostStartHook", hook, target, POST_START_TIMEOUT);
        return result.success() ? null : describe(pod, hook, target, result);
    }

    static boolean hasPreStop(PodContainer container) {
        var lifecycle = container.spec().getLifecycle();
        return lifecycle != null && lifecycle.getPreStop() != null;
    }

    /** Runs the preStop hook, which may go on after the grace period while its container runs. */
    void preStop(Pod pod, ProbeOrHookTarget target, Duration grace) {
        var hook = target.container().spec().getLifecycle().getPreStop();
        run(pod, "PreStopHook", hook, target, grace.plus(PRE_STOP_OVERRUN));
    }

    /**
     * As upstream, the event of a failure has no details, because they may contain secrets. The
     * node's log has them.
     */
    private ProbeOrHookResult run(
            Pod pod,
            String name,
            LifecycleHandler hook,
            ProbeOrHookTarget target,
            Duration timeout) {
        var result = handlerRunner.run(hook, target, timeout);
        if (result.outcome() == ProbeOrHookResult.Outcome.WARNING) {
            events.warning(pod, null, "LifecycleHTTPFallback", result.message());
        } else if (!result.success()) {
            LOG.info("{} failed: {}", name, describe(pod, hook, target, result));
            events.warning(pod, target.container().name(), "Failed" + name, name + " failed");
        }
        return result;
    }

    private static String describe(
            Pod pod, LifecycleHandler hook, ProbeOrHookTarget target, ProbeOrHookResult result) {
        if (hook.getExec() == null && hook.getHttpGet() == null) {
            return "Cannot run handler: " + result.message();
        }
        var what =
                hook.getExec() == null
                        ? "HTTP lifecycle hook (%s)".formatted(hook.getHttpGet().getPath())
                        : "Exec lifecycle hook ([%s])"
                                .formatted(String.join(" ", hook.getExec().getCommand()));
        return "%s for Container \"%s\" in Pod \"%s\" failed - error: %s"
                .formatted(
                        what,
                        target.container().name(),
                        PodAccessors.format(pod),
                        result.message());
    }
}
