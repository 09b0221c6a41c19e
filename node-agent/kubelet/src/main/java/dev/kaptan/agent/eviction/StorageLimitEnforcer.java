package dev.kaptan.agent.eviction;

import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.runtime.ContainerRuntimeException;

import io.fabric8.kubernetes.api.model.Pod;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Evicts Pods that exceed their ephemeral storage limits, regardless of free space. Runs separately
 * from node-pressure eviction, because measuring a Pod's files can take arbitrarily long.
 */
public final class StorageLimitEnforcer {
    private static final Logger LOG = LoggerFactory.getLogger(StorageLimitEnforcer.class);

    /** After measuring a Pod, wait this many times as long as it took before measuring again. */
    private static final int COOLDOWN_FACTOR = 50;

    private final PodUsageCollector usages;
    private final Supplier<? extends Collection<Pod>> pods;
    private final PendingEvictions evictions;
    private final InstantSource clock;
    private final Map<String, Instant> nextCheck = new HashMap<>();

    /**
     * @param pods all Pods bound to the node
     */
    public StorageLimitEnforcer(
            PodUsageCollector usages,
            Supplier<? extends Collection<Pod>> pods,
            PendingEvictions evictions,
            InstantSource clock) {
        this.usages = usages;
        this.pods = pods;
        this.evictions = evictions;
        this.clock = clock;
    }

    /** Measures the disk usage of Pods with limits, and evicts those that exceed them. */
    public void enforce() {
        var limited =
                EvictionManager.active(pods.get()).stream()
                        .filter(pod ->
                                PodStorageUsage.hasLimits(pod) && !PodAccessors.isCritical(pod))
                        .filter(pod -> evictions.of(PodAccessors.uid(pod)) == null)
                        .toList();
        nextCheck
                .keySet()
                .retainAll(limited.stream().map(PodAccessors::uid).collect(Collectors.toSet()));
        for (var pod : limited) {
            var until = nextCheck.getOrDefault(PodAccessors.uid(pod), Instant.MIN);
            if (!clock.instant().isBefore(until)) {
                measure(pod);
            }
        }
    }

    private void measure(Pod pod) {
        var start = clock.instant();
        try {
            var why =
                    usages.storage(pod, PodStorageUsage.limitsContainers(pod))
                            .violationMessage(pod);
            if (why != null) {
                evictions.add(
                        pod, new PodEviction(EvictionManager.HARD_EVICTION_GRACE, why, false));
            }
        } catch (ContainerRuntimeException unknown) {
            LOG.debug("{} is not measured: {}", PodAccessors.format(pod), unknown.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("Failed to measure the disk usage of {}", PodAccessors.format(pod), e);
        }
        var end = clock.instant();
        nextCheck.put(
                PodAccessors.uid(pod),
                end.plus(Duration.between(start, end).multipliedBy(COOLDOWN_FACTOR)));
    }
}
