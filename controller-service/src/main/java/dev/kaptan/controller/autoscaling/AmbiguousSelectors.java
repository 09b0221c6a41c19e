package dev.kaptan.controller.autoscaling;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.Store;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Finds autoscalers that would undo each other's changes, or measure each other's Pods. */
final class AmbiguousSelectors {
    private final Store<HorizontalPodAutoscaler> autoscalers;

    /** The selector that each autoscaler found at its last look, by its uid. */
    private final Map<String, ScaleSelector> selectors = new ConcurrentHashMap<>();

    AmbiguousSelectors(Store<HorizontalPodAutoscaler> autoscalers) {
        this.autoscalers = autoscalers;
    }

    void remember(HorizontalPodAutoscaler autoscaler, ScaleSelector selector) {
        selectors.put(autoscaler.getMetadata().getUid(), selector);
    }

    void forget(HorizontalPodAutoscaler autoscaler) {
        selectors.remove(autoscaler.getMetadata().getUid());
    }

    /** The names of all autoscalers of the same workload, this one among them. */
    List<String> ofWorkload(HorizontalPodAutoscaler autoscaler) {
        var target = autoscaler.getSpec().getScaleTargetRef();
        return beside(autoscaler, each -> each.getSpec().getScaleTargetRef().equals(target));
    }

    /** The names of all autoscalers that select one of this one's Pods, this one among them. */
    List<String> ofPods(HorizontalPodAutoscaler autoscaler, List<Pod> pods) {
        return beside(
                autoscaler,
                each -> {
                    var selector = selectors.get(each.getMetadata().getUid());
                    return selector != null && pods.stream().anyMatch(selector::selects);
                });
    }

    private List<String> beside(
            HorizontalPodAutoscaler autoscaler, Predicate<HorizontalPodAutoscaler> rival) {
        return autoscalers.inNamespace(autoscaler.getMetadata().getNamespace()).stream()
                .filter(rival)
                .map(each -> ObjectKey.of(each).toString())
                .sorted()
                .toList();
    }
}
