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
 * Has Pods go that take more of the disk than they may, however much is left. To count files takes
 * as long as users make it take: it delays nothing that saves the node.
 */
public final class StorageLimitEnforcer {
    private static final Logger LOG = LoggerFactory.getLogger(StorageLimitEnforcer.class);

    /** A Pod is left alone for this many times as long as it took to count. */
    private static final int REST = 50;

    private final PodUsageCollector usages;
    private final Supplier<? extends Collection<Pod>> pods;
    private final PendingEvictions evictions;
    private final InstantSource clock;
    private final Map<String, Instant> resting = new HashMap<>();

    /**
     * @param pods all that are bound to the node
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

    /** Counts what Pods with limits have on the disk, and evicts those that exceed them. */
    public void look() {
        var limited =
                EvictionManager.active(pods.get()).stream()
                        .filter(pod -> PodStorageUsage.isLimited(pod) && !PodAccessors.critical(pod))
                        .filter(pod -> evictions.of(PodAccessors.uid(pod)) == null)
                        .toList();
        resting.keySet().retainAll(limited.stream().map(PodAccessors::uid).collect(Collectors.toSet()));
        for (var pod : limited) {
            var until = resting.getOrDefault(PodAccessors.uid(pod), Instant.MIN);
            if (!clock.instant().isBefore(until)) {
                measure(pod);
            }
        }
    }

    private void measure(Pod pod) {
        var start = clock.instant();
        try {
            var why = usages.storage(pod, PodStorageUsage.limitsContainers(pod)).excess(pod);
            if (why != null) {
                evictions.add(pod, new PodEviction(EvictionManager.AT_ONCE, why, false));
            }
        } catch (ContainerRuntimeException unknown) {
            LOG.debug("{} is not measured: {}", PodAccessors.format(pod), unknown.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("the disk that {} takes cannot be counted", PodAccessors.format(pod), e);
        }
        var end = clock.instant();
        resting.put(PodAccessors.uid(pod), end.plus(Duration.between(start, end).multipliedBy(REST)));
    }
}
