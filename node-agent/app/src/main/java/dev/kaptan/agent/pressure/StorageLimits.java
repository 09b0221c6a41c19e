package dev.kaptan.agent.pressure;

import dev.kaptan.agent.plan.Eviction;
import dev.kaptan.agent.spec.PodFacts;
import dev.kaptan.runtime.RuntimeFailure;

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
public final class StorageLimits {
    private static final Logger LOG = LoggerFactory.getLogger(StorageLimits.class);

    /** A Pod is left alone for this many times as long as it took to count. */
    private static final int REST = 50;

    private final PodUsages usages;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Evictions evictions;
    private final InstantSource clock;
    private final Map<String, Instant> resting = new HashMap<>();

    /**
     * @param pods all that are bound to the node
     */
    public StorageLimits(
            PodUsages usages,
            Supplier<? extends Collection<Pod>> pods,
            Evictions evictions,
            InstantSource clock) {
        this.usages = usages;
        this.pods = pods;
        this.evictions = evictions;
        this.clock = clock;
    }

    /** Counts what Pods with limits have on the disk, and evicts those that exceed them. */
    public void look() {
        var limited =
                PressureLoop.active(pods.get()).stream()
                        .filter(pod -> PodStorage.isLimited(pod) && !PodFacts.critical(pod))
                        .filter(pod -> evictions.of(PodFacts.uid(pod)) == null)
                        .toList();
        resting.keySet().retainAll(limited.stream().map(PodFacts::uid).collect(Collectors.toSet()));
        for (var pod : limited) {
            var until = resting.getOrDefault(PodFacts.uid(pod), Instant.MIN);
            if (!clock.instant().isBefore(until)) {
                measure(pod);
            }
        }
    }

    private void measure(Pod pod) {
        var start = clock.instant();
        try {
            var why = usages.storage(pod, PodStorage.limitsContainers(pod)).excess(pod);
            if (why != null) {
                evictions.add(pod, new Eviction(PressureLoop.AT_ONCE, why, false));
            }
        } catch (RuntimeFailure unknown) {
            LOG.debug("{} is not measured: {}", PodFacts.format(pod), unknown.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("the disk that {} takes cannot be counted", PodFacts.format(pod), e);
        }
        var end = clock.instant();
        resting.put(PodFacts.uid(pod), end.plus(Duration.between(start, end).multipliedBy(REST)));
    }
}
