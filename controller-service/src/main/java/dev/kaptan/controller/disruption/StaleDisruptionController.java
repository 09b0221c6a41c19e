package dev.kaptan.controller.disruption;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.DisruptionTargetCondition;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * Resets the {@code DisruptionTarget} condition of a Pod that was never deleted (KEP-3329).
 * Otherwise a Job's failure policy would treat a later failure of the Pod as a disruption.
 */
public final class StaleDisruptionController implements ControlLoop {

    /** Upstream's {@code stalePodDisruptionTimeout}. */
    private static final Duration STALE_AFTER = Duration.ofMinutes(2);

    private final ManagerContext context;
    private final Informer<Pod> pods;
    private final Controller<ObjectKey> controller;

    public StaleDisruptionController(ManagerContext shared) {
        context = shared.of("disruption-controller", "controllermanager");
        controller = context.controller("stale_pod_disruption", 1, Pod.class, this::reconcile);
        pods = context.informers().of(Pod.class);
        pods.handle(InformerEventHandler.onAny(this::changed));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private void changed(Pod pod) {
        if (pendingDisruption(pod) != null) {
            controller.queue().add(ObjectKey.of(pod));
        }
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var pod = pods.store().get(key);
        var condition = pod == null ? null : pendingDisruption(pod);
        if (pod == null || condition == null) {
            return ReconcileResult.done();
        }
        var now = context.clock().instant();
        var since = ApiTimestamps.parse(condition.getLastTransitionTime());
        if (since != null && now.isBefore(since.plus(STALE_AFTER))) {
            return ReconcileResult.requeueAfter(Duration.between(now, since.plus(STALE_AFTER)));
        }
        DisruptionTargetCondition.reset(context.client(), pod, ApiTimestamps.seconds(now));
        return ReconcileResult.done();
    }

    /**
     * Returns an active Pod's DisruptionTarget condition, or null. Ignores a condition set by the
     * kubelet, which terminates Pods without deleting them.
     */
    private static @Nullable PodCondition pendingDisruption(Pod pod) {
        var condition = PodStatusQueries.condition(pod, DisruptionTargetCondition.TYPE);
        return condition != null
                        && "True".equals(condition.getStatus())
                        && !"TerminationByKubelet".equals(condition.getReason())
                        && PodStatusQueries.isActive(pod)
                ? condition
                : null;
    }
}
