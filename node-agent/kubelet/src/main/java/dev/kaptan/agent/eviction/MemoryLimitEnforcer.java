package dev.kaptan.agent.eviction;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.QuantityFormatter;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.RuntimeFeature;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Evicts Pods that exceed their memory limits, on a host whose kernel cannot enforce them. */
public final class MemoryLimitEnforcer {

    private final ContainerRuntime runtime;
    private final Function<String, ObservedPod> observed;
    private final Supplier<? extends Collection<Pod>> pods;
    private final PendingEvictions evictions;
    private final ProcessMemoryReader memory;

    /** Null until the engine has responded. */
    private @Nullable Boolean needed;

    /**
     * @param observed returns the runtime state of a Pod, by UID
     * @param pods all Pods bound to the node
     */
    public MemoryLimitEnforcer(
            ContainerRuntime runtime,
            Function<String, ObservedPod> observed,
            Supplier<? extends Collection<Pod>> pods,
            PendingEvictions evictions,
            ProcessMemoryReader memory) {
        this.runtime = runtime;
        this.observed = observed;
        this.pods = pods;
        this.evictions = evictions;
        this.memory = memory;
    }

    /** Measures the Pods that have a limit, and evicts those that exceed it. */
    public void enforce() {
        if (Boolean.FALSE.equals(needed)) {
            return;
        }
        var limited =
                EvictionManager.active(pods.get()).stream()
                        .filter(pod -> hasLimit(pod) && !PodAccessors.isCritical(pod))
                        .toList();
        if (limited.isEmpty() || !isNeeded()) {
            return;
        }
        var pids = new HashMap<String, Long>();
        for (var pod : limited) {
            for (var container : running(pod)) {
                pids.compute(container.id(), (id, none) -> runtime.pid(id));
            }
        }
        var used = memory.read(pids.values());
        for (var pod : limited) {
            var byName = new TreeMap<String, Long>();
            running(pod)
                    .forEach(each ->
                            byName.merge(
                                    each.name(),
                                    used.getOrDefault(pids.get(each.id()), 0L),
                                    Long::sum));
            var why = violation(pod, byName);
            if (why != null) {
                evictions.add(
                        pod, new PodEviction(EvictionManager.HARD_EVICTION_GRACE, why, false));
            }
        }
    }

    /** The processes of an engine on another host cannot be measured. */
    private boolean isNeeded() {
        if (needed == null) {
            needed =
                    !runtime.info().features().contains(RuntimeFeature.MEMORY_LIMIT)
                            && runtime.imageDirectory() != null;
        }
        return needed;
    }

    private List<Container> running(Pod pod) {
        return observed.apply(PodAccessors.uid(pod)).running();
    }

    private static boolean hasLimit(Pod pod) {
        return limit(pod.getSpec().getResources()) > 0
                || PodContainer.all(pod).stream()
                        .anyMatch(each -> limit(each.spec().getResources()) > 0);
    }

    private static @Nullable String violation(Pod pod, Map<String, Long> used) {
        for (var container : PodContainer.all(pod)) {
            long bytes = used.getOrDefault(container.name(), 0L);
            long limit = limit(container.spec().getResources());
            // A resize may not have lowered the limit yet.
            long inForce =
                    PodAccessors.status(pod, container.name())
                            .map(status -> limit(status.getResources()))
                            .orElse(0L);
            if (limit > 0 && bytes > Math.max(limit, inForce)) {
                return message("Container " + container.name(), bytes, limit);
            }
        }
        long total = used.values().stream().mapToLong(Long::longValue).sum();
        long limit = limit(pod.getSpec().getResources());
        return limit > 0 && total > limit ? message("The Pod", total, limit) : null;
    }

    private static String message(String user, long bytes, long limit) {
        return "%s was using %s of memory, which exceeds its limit of %s. "
                .formatted(user, QuantityFormatter.binary(bytes), QuantityFormatter.binary(limit));
    }

    /** Returns 0 for no limit. */
    private static long limit(@Nullable ResourceRequirements resources) {
        var limit = resources == null ? null : resources.getLimits().get("memory");
        return limit == null ? 0 : Quantity.getAmountInBytes(limit).longValue();
    }
}
