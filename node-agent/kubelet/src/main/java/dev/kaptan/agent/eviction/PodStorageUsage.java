package dev.kaptan.agent.eviction;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.QuantityFormatter;

import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.Map;

/**
 * The local ephemeral storage usage of a Pod.
 *
 * @param containers bytes that containers wrote outside volumes, including logs, by name
 * @param emptyDirs bytes in emptyDir volumes, by name
 */
record PodStorageUsage(Map<String, Long> containers, Map<String, Long> emptyDirs) {

    PodStorageUsage {
        containers = Map.copyOf(containers);
        emptyDirs = Map.copyOf(emptyDirs);
    }

    /** Returns whether the Pod has a storage limit to enforce. */
    static boolean hasLimits(Pod pod) {
        return pod.getSpec().getVolumes().stream().anyMatch(v -> limit(v.getEmptyDir()) != null)
                || limitsContainers(pod);
    }

    static boolean limitsContainers(Pod pod) {
        return PodContainer.mainContainers(pod).stream().anyMatch(c -> limit(c) != null);
    }

    /** Returns upstream's eviction message, or null if the Pod is within its limits. */
    @Nullable String violationMessage(Pod pod) {
        for (var volume : pod.getSpec().getVolumes()) {
            var limit = limit(volume.getEmptyDir());
            if (limit != null && exceeds(emptyDirs.get(volume.getName()), limit)) {
                return "Usage of EmptyDir volume \"%s\" exceeds the limit \"%s\". "
                        .formatted(volume.getName(), limit);
            }
        }
        return containerViolationMessage(pod);
    }

    private @Nullable String containerViolationMessage(Pod pod) {
        var all = BigDecimal.ZERO;
        for (var container : PodContainer.mainContainers(pod)) {
            var limit = limit(container);
            all = limit == null ? all : all.add(Quantity.getAmountInBytes(limit));
        }
        if (all.signum() > 0 && BigDecimal.valueOf(total()).compareTo(all) > 0) {
            return "Pod ephemeral local storage usage exceeds the total limit of containers %s. "
                    .formatted(QuantityFormatter.binary(all.longValue()));
        }
        for (var container : PodContainer.mainContainers(pod)) {
            var limit = limit(container);
            if (limit != null && exceeds(containers.get(container.name()), limit)) {
                return "Container %s exceeded its local ephemeral storage limit \"%s\". "
                        .formatted(container.name(), limit);
            }
        }
        return null;
    }

    long total() {
        return sum(containers) + volumes();
    }

    long volumes() {
        return sum(emptyDirs);
    }

    private static long sum(Map<String, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }

    private static boolean exceeds(@Nullable Long used, Quantity limit) {
        return used != null
                && BigDecimal.valueOf(used).compareTo(Quantity.getAmountInBytes(limit)) > 0;
    }

    private static @Nullable Quantity limit(@Nullable EmptyDirVolumeSource source) {
        return source == null ? null : positive(source.getSizeLimit());
    }

    private static @Nullable Quantity limit(PodContainer container) {
        var resources = container.spec().getResources();
        return resources == null || resources.getLimits() == null
                ? null
                : positive(resources.getLimits().get("ephemeral-storage"));
    }

    private static @Nullable Quantity positive(@Nullable Quantity limit) {
        return limit == null || Quantity.getAmountInBytes(limit).signum() <= 0 ? null : limit;
    }
}
