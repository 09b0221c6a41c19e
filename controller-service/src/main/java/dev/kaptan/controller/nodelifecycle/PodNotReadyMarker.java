package dev.kaptan.controller.nodelifecycle;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.loop.ParallelWriteExecutor.Result;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;

import java.util.concurrent.Callable;

/**
 * Marks the Pods of an unreachable Node as not ready, because its agent can no longer report on
 * them.
 */
final class PodNotReadyMarker {
    private final ManagerContext context;
    private final Store<Pod> pods;

    PodNotReadyMarker(ManagerContext context, Store<Pod> pods) {
        this.context = context;
        this.pods = pods;
    }

    void markPodsOn(Node node) throws InterruptedException {
        var ready = NodeConditionTaints.condition(node, "Ready");
        if (ready == null || !"Unknown".equals(ready.getStatus())) {
            return;
        }
        var writes =
                pods.byIndex(CacheIndex.NODE, node.getMetadata().getName()).stream()
                        .filter(PodStatusQueries::isReady)
                        .<Callable<Pod>>map(pod -> () -> markUnready(pod))
                        .toList();
        for (var result : context.writes().runAll(writes)) {
            if (result instanceof Result.Failed<Pod>(RuntimeException cause)) {
                throw cause;
            }
        }
    }

    private Pod markUnready(Pod pod) {
        var now = ApiTimestamps.seconds(context.clock().instant());
        var conditions =
                pod.getStatus().getConditions().stream()
                        .map(each -> each.getType().equals("Ready") ? unready(each, now) : each)
                        .toList();
        context.events().warning(pod, "NodeNotReady", "Node is not ready");
        var update =
                new PodBuilder(pod).editStatus().withConditions(conditions).endStatus().build();
        return context.client().resource(update).updateStatus();
    }

    private static PodCondition unready(PodCondition condition, String now) {
        return new PodConditionBuilder(condition)
                .withStatus("False")
                .withLastTransitionTime(now)
                .build();
    }
}
