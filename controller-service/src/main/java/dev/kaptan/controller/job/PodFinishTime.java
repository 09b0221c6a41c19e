package dev.kaptan.controller.job;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** Determines when a Pod finished, which is when its backoff starts. */
final class PodFinishTime {
    private PodFinishTime() {}

    /**
     * Returns when the Pod's last container finished. If any container has no finish time, falls
     * back to when the Pod became unready, was deleted, or was created.
     */
    static Instant of(Pod pod) {
        var end = lastContainer(pod);
        if (end == null) {
            end = unreadySince(pod);
        }
        if (end == null) {
            end = deleted(pod);
        }
        if (end == null) {
            end = ApiTimestamps.parse(pod.getMetadata().getCreationTimestamp());
        }
        return end == null ? Instant.EPOCH : end;
    }

    private static @Nullable Instant lastContainer(Pod pod) {
        if (pod.getStatus() == null) {
            return null;
        }
        Instant last = null;
        for (var container : pod.getStatus().getContainerStatuses()) {
            var end = end(container);
            if (end == null) {
                return null;
            }
            last = last == null || end.isAfter(last) ? end : last;
        }
        return last;
    }

    private static @Nullable Instant end(ContainerStatus container) {
        var state = container.getState();
        return state == null || state.getTerminated() == null
                ? null
                : ApiTimestamps.parse(state.getTerminated().getFinishedAt());
    }

    private static @Nullable Instant unreadySince(Pod pod) {
        var ready = PodStatusQueries.condition(pod, "Ready");
        return ready != null && "False".equals(ready.getStatus())
                ? ApiTimestamps.parse(ready.getLastTransitionTime())
                : null;
    }

    private static @Nullable Instant deleted(Pod pod) {
        var deletion = ApiTimestamps.parse(pod.getMetadata().getDeletionTimestamp());
        Long grace = pod.getMetadata().getDeletionGracePeriodSeconds();
        return deletion == null ? null : deletion.minusSeconds(grace == null ? 0 : grace);
    }
}
