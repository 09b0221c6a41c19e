package dev.kaptan.agent.eviction;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.resource.PodQos;
import dev.kaptan.helpers.resource.QosClass;
import dev.kaptan.runtime.ContainerRuntimeException;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Checks the node for resource pressure and evicts at most one Pod per sync. */
public final class EvictionManager {
    private static final Logger LOG = LoggerFactory.getLogger(EvictionManager.class);

    /** The kubelet waits five minutes, in which a few local builds can fill a disk. */
    private static final Duration IMAGE_GC_INTERVAL = Duration.ofMinutes(1);

    /** The kubelet's grace period for an immediate eviction. */
    static final Duration HARD_EVICTION_GRACE = Duration.ofSeconds(1);

    /**
     * The minimum disk usage for a Pod to be evicted under disk pressure. Upstream has no minimum,
     * so it evicts every Pod when something else has filled the disk.
     */
    private static final long MIN_RECLAIMABLE_BYTES = 1 << 20;

    /** Like {@link #MIN_RECLAIMABLE_BYTES}, for inode pressure. */
    private static final long MIN_RECLAIMABLE_FILES = 1000;

    private final EvictionSettings settings;
    private final List<EvictionThreshold> thresholds;
    private final SignalObserver observer;
    private final PodUsageCollector usages;
    private final Supplier<? extends Collection<Pod>> pods;
    private final PendingEvictions evictions;
    private final ImageGcManager images;
    private final InstantSource clock;
    private volatile NodePressureState pressure = NodePressureState.NONE;
    private Instant lastImageGc = Instant.EPOCH;

    /**
     * @param pods all Pods bound to the node
     */
    public EvictionManager(
            EvictionSettings settings,
            SignalObserver observer,
            PodUsageCollector usages,
            Supplier<? extends Collection<Pod>> pods,
            PendingEvictions evictions,
            ImageGcManager images,
            InstantSource clock) {
        this.settings = settings;
        this.thresholds = settings.thresholds();
        this.observer = observer;
        this.usages = usages;
        this.pods = pods;
        this.evictions = evictions;
        this.images = images;
        this.clock = clock;
    }

    /** Returns the pressure conditions that the Node currently reports. */
    public Set<PressureCondition> conditions() {
        return pressure.conditions(settings.evictionPressureTransitionPeriod(), clock.instant());
    }

    /**
     * Removes unused images if the disk is too full, and evicts a Pod if that is not enough.
     *
     * @throws ContainerRuntimeException if the runtime does not respond
     */
    public void synchronize() {
        var now = clock.instant();
        if (!now.isBefore(lastImageGc.plus(IMAGE_GC_INTERVAL))) {
            lastImageGc = now;
            images.garbageCollect(thresholds);
        }
        var found =
                thresholds.isEmpty()
                        ? Map.<EvictionSignal, SignalObservation>of()
                        : observer.observe();
        pressure = pressure.next(thresholds, found, now);
        var due = pressure.due(now);
        if (due != null) {
            reclaim(due, now);
        }
    }

    static List<Pod> active(Collection<Pod> pods) {
        return pods.stream()
                .filter(pod -> !PodAccessors.isTerminal(pod) && !PodAccessors.isDeleted(pod))
                .toList();
    }

    private boolean isEvictionInProgress(List<Pod> active) {
        return active.stream().anyMatch(pod -> evictions.of(PodAccessors.uid(pod)) != null);
    }

    private void reclaim(EvictionThreshold due, Instant now) {
        var active = active(pods.get());
        if (isEvictionInProgress(active)) {
            return;
        }
        images.recordThresholdMet(due.signal().resource());
        if (due.signal().isDiskSignal() && images.deleteUnusedImages() && isRelieved(due)) {
            return;
        }
        var observation = observer.observe().get(due.signal());
        var candidates =
                usages.candidates(active, due.signal()).stream()
                        .filter(candidate -> candidate.total() >= minReclaimable(due.signal()))
                        .toList();
        var ranked = EvictionCandidate.ranked(candidates);
        if (observation == null || ranked.isEmpty()) {
            LOG.warn("The node is low on {}, but no Pod can be evicted", due.signal().resource());
            return;
        }
        var first = ranked.getFirst();
        var grace = due.isHard() ? HARD_EVICTION_GRACE : settings.evictionMaxPodGracePeriod();
        evictions.add(
                first.pod(),
                new PodEviction(grace, EvictionMessages.of(due, observation, first), true));
    }

    private static long minReclaimable(EvictionSignal signal) {
        if (!signal.isDiskSignal()) {
            return 0;
        }
        return signal.isCount() ? MIN_RECLAIMABLE_FILES : MIN_RECLAIMABLE_BYTES;
    }

    private boolean isRelieved(EvictionThreshold due) {
        var observation = observer.observe().get(due.signal());
        return observation != null && !due.isStillMet(observation);
    }

    /** Returns upstream's message if node pressure prevents admitting the Pod, otherwise null. */
    public @Nullable String rejectionMessage(Pod pod) {
        var conditions = conditions();
        if (conditions.isEmpty() || PodAccessors.isCritical(pod)) {
            return null;
        }
        if (conditions.equals(EnumSet.of(PressureCondition.MEMORY_PRESSURE))
                && (PodQos.of(pod) != QosClass.BEST_EFFORT || toleratesMemoryPressure(pod))) {
            return null;
        }
        var names = conditions.stream().map(PressureCondition::apiName).toList();
        return "The node had condition: [%s]. ".formatted(String.join(" ", names));
    }

    private static boolean toleratesMemoryPressure(Pod pod) {
        return pod.getSpec().getTolerations().stream()
                .filter(each ->
                        each.getEffect() == null
                                || each.getEffect().isEmpty()
                                || each.getEffect().equals("NoSchedule"))
                .anyMatch(each ->
                        "node.kubernetes.io/memory-pressure".equals(each.getKey())
                                || (each.getKey() == null || each.getKey().isEmpty())
                                        && "Exists".equals(each.getOperator()));
    }
}
