package dev.kaptan.controller.autoscaling;

import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.client.cache.Store;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Finds autoscalers that scale the same workload or select the same Pods. */
final class AutoscalerOverlapDetector {
    private final Store<HorizontalPodAutoscaler> autoscalers;

    /** The selector that each autoscaler saw in its last sync, by UID. */
    private final Map<String, LabelSelector> selectors = new ConcurrentHashMap<>();

    AutoscalerOverlapDetector(Store<HorizontalPodAutoscaler> autoscalers) {
        this.autoscalers = autoscalers;
    }

    void put(HorizontalPodAutoscaler autoscaler, LabelSelector selector) {
        selectors.put(autoscaler.getMetadata().getUid(), selector);
    }

    void remove(HorizontalPodAutoscaler autoscaler) {
        selectors.remove(autoscaler.getMetadata().getUid());
    }

    /** Returns the names of all autoscalers with the same target, including this one. */
    List<String> sharingTarget(HorizontalPodAutoscaler autoscaler) {
        var target = autoscaler.getSpec().getScaleTargetRef();
        return matchingInNamespace(
                autoscaler, each -> each.getSpec().getScaleTargetRef().equals(target));
    }

    /** Returns the names of all autoscalers that select any of these Pods, including this one. */
    List<String> sharingPods(HorizontalPodAutoscaler autoscaler, List<Pod> pods) {
        return matchingInNamespace(
                autoscaler,
                each -> {
                    var selector = selectors.get(each.getMetadata().getUid());
                    return selector != null
                            && pods.stream()
                                    .anyMatch(
                                            pod -> selector.matches(pod.getMetadata().getLabels()));
                });
    }

    private List<String> matchingInNamespace(
            HorizontalPodAutoscaler autoscaler, Predicate<HorizontalPodAutoscaler> filter) {
        return autoscalers.inNamespace(autoscaler.getMetadata().getNamespace()).stream()
                .filter(filter)
                .map(each -> ObjectKey.of(each).toString())
                .sorted()
                .toList();
    }
}
