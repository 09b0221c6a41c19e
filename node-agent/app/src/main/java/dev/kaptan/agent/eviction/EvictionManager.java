package dev.kaptan.agent.eviction;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.QosClass;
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

/** Looks whether the node has room left, and has at most one Pod go each time. */
public final class EvictionManager {
    private static final Logger LOG = LoggerFactory.getLogger(EvictionManager.class);
    private static final Duration IMAGES = Duration.ofMinutes(5);

    /** The kubelet's grace period where a Pod must go at once. */
    static final Duration AT_ONCE = Duration.ofSeconds(1);

    /**
     * A Pod with less on the disk stays: its end would free nothing. Upstream ends all Pods one
     * after the other where something else has filled the disk.
     */
    private static final long BYTES_WORTH_IT = 1 << 20;

    /** As {@link #BYTES_WORTH_IT}, where files are too many. */
    private static final long FILES_WORTH_IT = 1000;

    private final EvictionSettings settings;
    private final List<EvictionThreshold> thresholds;
    private final SignalObserver rooms;
    private final PodUsageCollector usages;
    private final Supplier<? extends Collection<Pod>> pods;
    private final PendingEvictions evictions;
    private final ImageGcManager images;
    private final InstantSource clock;
    private volatile NodePressureState pressure = NodePressureState.NONE;
    private Instant imagesKept = Instant.EPOCH;

    /**
     * @param pods all that are bound to the node
     */
    public EvictionManager(
            EvictionSettings settings,
            SignalObserver rooms,
            PodUsageCollector usages,
            Supplier<? extends Collection<Pod>> pods,
            PendingEvictions evictions,
            ImageGcManager images,
            InstantSource clock) {
        this.settings = settings;
        this.thresholds = settings.thresholds();
        this.rooms = rooms;
        this.usages = usages;
        this.pods = pods;
        this.evictions = evictions;
        this.images = images;
        this.clock = clock;
    }

    /** Conditions that the Node shows now, by their names. */
    public Set<PressureCondition> conditions() {
        return pressure.conditions(settings.evictionPressureTransitionPeriod(), clock.instant());
    }

    /**
     * Removes unused images from a disk that is too full, and evicts a Pod if that is not enough.
     * @throws ContainerRuntimeException if the engine does not answer
     */
    public void look() {
        var now = clock.instant();
        if (!now.isBefore(imagesKept.plus(IMAGES))) {
            imagesKept = now;
            images.keep();
        }
        var found = thresholds.isEmpty() ? Map.<EvictionSignal, SignalObservation>of() : rooms.look();
        pressure = pressure.next(thresholds, found, now);
        var due = pressure.due(now);
        if (due != null) {
            makeRoom(due, now);
        }
    }

    static List<Pod> active(Collection<Pod> pods) {
        return pods.stream()
                .filter(pod -> !PodAccessors.terminal(pod) && !PodAccessors.deleted(pod))
                .toList();
    }

    private boolean somebodyIsGoing(List<Pod> active) {
        return active.stream().anyMatch(pod -> evictions.of(PodAccessors.uid(pod)) != null);
    }

    private void makeRoom(EvictionThreshold due, Instant now) {
        var active = active(pods.get());
        if (somebodyIsGoing(active)) {
            return;
        }
        images.announce(due.signal().resource());
        if (due.signal().isOfDisk() && images.makeRoom() && isRelieved(due)) {
            return;
        }
        var room = rooms.look().get(due.signal());
        var candidates =
                usages.candidates(active, due.signal()).stream()
                        .filter(candidate -> candidate.total() >= worthIt(due.signal()))
                        .toList();
        var ranked = EvictionCandidate.ranked(candidates);
        if (room == null || ranked.isEmpty()) {
            LOG.warn("the node runs out of {}, and no Pod can go", due.signal().resource());
            return;
        }
        var first = ranked.getFirst();
        var grace = due.isHard() ? AT_ONCE : settings.evictionMaxPodGracePeriod();
        evictions.add(first.pod(), new PodEviction(grace, EvictionMessages.of(due, room, first), true));
    }

    private static long worthIt(EvictionSignal signal) {
        if (!signal.isOfDisk()) {
            return 0;
        }
        return signal.counts() ? FILES_WORTH_IT : BYTES_WORTH_IT;
    }

    private boolean isRelieved(EvictionThreshold due) {
        var room = rooms.look().get(due.signal());
        return room != null && !due.lasts(room);
    }

    /** Why the node takes no such Pod now, in upstream's words; null if it does. */
    public @Nullable String refusal(Pod pod) {
        var conditions = conditions();
        if (conditions.isEmpty() || PodAccessors.critical(pod)) {
            return null;
        }
        if (conditions.equals(EnumSet.of(PressureCondition.MEMORY_PRESSURE))
                && (QosClass.of(pod) != QosClass.BEST_EFFORT || toleratesMemoryPressure(pod))) {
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
