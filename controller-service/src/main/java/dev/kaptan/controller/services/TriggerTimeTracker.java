package dev.kaptan.controller.services;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the time of the change that made a Service's endpoints change. Proxies measure their
 * programming latency from it. A Service must not be synced by two threads at once.
 */
public final class TriggerTimeTracker {
    private static final String ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time";

    /** For each Service, the time of each Pod's last change of readiness, by the Pod's name. */
    private final Map<ObjectKey, Map<String, Instant>> seen = new ConcurrentHashMap<>();

    /**
     * Returns the earliest change since the previous call for this Service, or null if no change
     * has a time.
     */
    public @Nullable Instant next(Service service, List<Pod> pods) {
        var times = new HashMap<String, Instant>();
        for (var pod : pods) {
            var ready = PodStatusQueries.condition(pod, "Ready");
            var time = ready == null ? null : ApiTimestamps.parse(ready.getLastTransitionTime());
            if (time != null) {
                times.put(pod.getMetadata().getName(), time);
            }
        }
        var before = seen.put(ObjectKey.of(service), times);
        if (before == null) {
            return ApiTimestamps.parse(service.getMetadata().getCreationTimestamp());
        }
        return times.entrySet().stream()
                .filter(each ->
                        each.getValue().isAfter(before.getOrDefault(each.getKey(), Instant.MIN)))
                .map(Map.Entry::getValue)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Forgets a deleted Service. */
    public void forget(ObjectKey service) {
        seen.remove(service);
    }

    /** Sets or, for null, removes the annotation in an object that is about to be written. */
    public static void annotate(HasMetadata endpoints, @Nullable Instant time) {
        var annotations =
                new HashMap<String, String>(
                        Objects.requireNonNullElse(
                                endpoints.getMetadata().getAnnotations(), Map.of()));
        annotations.compute(ANNOTATION, (key, old) -> time == null ? null : time.toString());
        endpoints.getMetadata().setAnnotations(annotations);
    }
}
