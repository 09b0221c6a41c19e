package dev.kaptan.agent.volume;

import dev.kaptan.helpers.resource.PodResourceSum;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** Computes the size of an {@code emptyDir} in memory, as the kubelet does (KEP-1967). */
final class MemoryVolumeSize {

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private MemoryVolumeSize() {}

    /**
     * Returns the lower of the size limit and the Pod's memory limit in bytes; null without both.
     */
    static @Nullable Long of(Pod pod, @Nullable Quantity sizeLimit) {
        double size = Math.min(limit(sizeLimit), podLimit(pod.getSpec()));
        return size == UNLIMITED ? null : (long) size;
    }

    private static double podLimit(PodSpec spec) {
        var sum = new PodResourceSum<>(0.0, Double::sum, Math::max);
        for (var init : spec.getInitContainers()) {
            sum.addInitContainer(memoryLimit(init.getResources()), init.getRestartPolicy());
        }
        spec.getContainers().forEach(each -> sum.addContainer(memoryLimit(each.getResources())));
        double podLevel = memoryLimit(spec.getResources());
        return (podLevel == UNLIMITED ? sum.total() : podLevel) + bytes(memory(spec.getOverhead()));
    }

    private static double memoryLimit(@Nullable ResourceRequirements resources) {
        return resources == null ? UNLIMITED : limit(memory(resources.getLimits()));
    }

    private static @Nullable Quantity memory(@Nullable Map<String, Quantity> amounts) {
        return amounts == null ? null : amounts.get("memory");
    }

    /** Zero means no limit, as upstream. */
    private static double limit(@Nullable Quantity quantity) {
        double bytes = bytes(quantity);
        return bytes > 0 ? bytes : UNLIMITED;
    }

    private static double bytes(@Nullable Quantity quantity) {
        return quantity == null ? 0 : Math.ceil(Quantity.getAmountInBytes(quantity).doubleValue());
    }
}
