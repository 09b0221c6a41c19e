package dev.kaptan.scheduler.queue;

import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The Pods waiting to be scheduled. Each is in one state: active, backoff, unschedulable (until a
 * relevant event, or for five minutes), gated, or in flight (returned by {@link #poll}).
 *
 * <p>After {@link #poll}, report the result with {@link #done}, {@link #unschedulable} or {@link
 * #retry}. Pods deleted in the meantime are dropped. Not thread-safe.
 */
public final class SchedulingQueue {
    /** The defaults of kube-scheduler's podInitialBackoffSeconds and podMaxBackoffSeconds. */
    public static final Backoff DEFAULT_BACKOFF =
            Backoff.exponential(Duration.ofSeconds(1), Duration.ofSeconds(10));

    static final Duration MAX_UNSCHEDULABLE_DURATION = Duration.ofMinutes(5);

    private final InstantSource clock;
    private final Backoff backOff;
    private final TreeSet<QueuedPod> active = new TreeSet<>(QueuedPod.BY_PRIORITY);
    private final TreeSet<QueuedPod> backingOff =
            new TreeSet<>(
                    Comparator.comparing(this::backOffEnd).thenComparingLong(QueuedPod::sequence));
    private final UnschedulablePods unschedulable = new UnschedulablePods();
    private final Map<String, QueuedPod> gated = new HashMap<>();
    private final Map<String, InFlightPod> inFlight = new HashMap<>();

    /** The Pods in the active and backoff sub-queues, by UID. */
    private final Map<String, QueuedPod> ready = new HashMap<>();

    private final Map<ClusterEvent, Long> lastSeen = new EnumMap<>(ClusterEvent.class);
    private long sequence;

    public SchedulingQueue(InstantSource clock, Backoff backOff) {
        this.clock = clock;
        this.backOff = backOff;
    }

    /** Adds a Pod or updates a queued one. */
    public void put(CachedPod pod) {
        String uid = pod.uid();
        @Nullable InFlightPod inFlightPod = inFlight.get(uid);
        @Nullable QueuedPod readyOne = ready.get(uid);
        @Nullable QueuedPod waitingOne = unschedulable.get(uid);
        if (inFlightPod != null) {
            inFlight.put(uid, inFlightPod.withPod(pod));
        } else if (readyOne != null) {
            refreshReady(readyOne, pod);
        } else if (waitingOne != null) {
            refreshUnschedulable(waitingOne, pod);
        } else {
            enqueue(pod, gated.remove(uid));
        }
    }

    private void enqueue(CachedPod pod, @Nullable QueuedPod wasGated) {
        Instant now = clock.instant();
        QueuedPod queued =
                wasGated == null
                        ? new QueuedPod(pod, 0, now, now, ++sequence)
                        : wasGated.withPod(pod).movedAt(now, ++sequence);
        if (pod.stage().gates().isEmpty()) {
            activate(queued);
        } else {
            gated.put(pod.uid(), queued);
        }
    }

    private void refreshReady(QueuedPod known, CachedPod newer) {
        TreeSet<QueuedPod> place = active.contains(known) ? active : backingOff;
        place.remove(known);
        QueuedPod refreshed = known.withPod(newer);
        place.add(refreshed);
        ready.put(newer.uid(), refreshed);
    }

    /** Updates an unschedulable Pod, and requeues it if its requirements changed. */
    private void refreshUnschedulable(QueuedPod known, CachedPod newer) {
        if (known.pod().hasSameRequirements(newer)) {
            unschedulable.refresh(newer.uid(), known.withPod(newer));
        } else {
            unschedulable.remove(newer.uid());
            requeue(known.withPod(newer));
        }
    }

    /** Removes a Pod that was deleted or bound, or that this scheduler no longer handles. */
    public void remove(String uid) {
        @Nullable QueuedPod known = ready.remove(uid);
        if (known != null) {
            active.remove(known);
            backingOff.remove(known);
        }
        unschedulable.remove(uid);
        gated.remove(uid);
        inFlight.remove(uid);
    }

    /** Returns the next Pod to schedule, or null if none is ready. */
    public @Nullable QueuedPod poll() {
        releaseDue();
        @Nullable QueuedPod first = active.pollFirst();
        if (first == null) {
            return null;
        }
        ready.remove(first.pod().uid());
        QueuedPod attempted = first.attempted();
        inFlight.put(first.pod().uid(), new InFlightPod(attempted, sequence));
        return attempted;
    }

    /** Marks an in-flight Pod as scheduled. */
    public void done(String uid) {
        inFlight.remove(uid);
    }

    /** Marks an in-flight Pod as unschedulable until an event in {@code requeueOn} occurs. */
    public void unschedulable(String uid, Set<ClusterEvent> requeueOn) {
        @Nullable InFlightPod inFlightPod = inFlight.remove(uid);
        if (inFlightPod == null) {
            return;
        }
        QueuedPod waiting = inFlightPod.pod().movedAt(clock.instant(), ++sequence);
        if (inFlightPod.changed() || happenedSince(inFlightPod.since(), requeueOn)) {
            requeue(waiting);
        } else {
            unschedulable.put(waiting, requeueOn);
        }
    }

    /** Requeues an in-flight Pod with backoff after a scheduling error. */
    public void retry(String uid) {
        @Nullable InFlightPod inFlightPod = inFlight.remove(uid);
        if (inFlightPod != null) {
            requeue(inFlightPod.pod().movedAt(clock.instant(), ++sequence));
        }
    }

    /** Requeues the unschedulable Pods that the event may make schedulable. */
    public void onEvent(ClusterEvent event) {
        lastSeen.put(event, ++sequence);
        unschedulable.removeWaitingFor(event).forEach(this::requeue);
    }

    /**
     * Returns when {@link #poll} may next return a Pod, or null if only an event can make one
     * ready.
     */
    public @Nullable Instant nextDue() {
        if (!active.isEmpty()) {
            return clock.instant();
        }
        Instant due = backingOff.isEmpty() ? null : backOffEnd(backingOff.first());
        @Nullable QueuedPod oldest = unschedulable.oldest();
        if (oldest != null) {
            Instant flush = oldest.queuedAt().plus(MAX_UNSCHEDULABLE_DURATION);
            due = due == null || flush.isBefore(due) ? flush : due;
        }
        return due;
    }

    /** Returns whether no Pod is active, in backoff or in flight. */
    public boolean isIdle() {
        return ready.isEmpty() && inFlight.isEmpty();
    }

    public QueueSizes sizes() {
        return new QueueSizes(active.size(), backingOff.size(), unschedulable.size(), gated.size());
    }

    private boolean happenedSince(long then, Set<ClusterEvent> events) {
        return events.stream().anyMatch(event -> lastSeen.getOrDefault(event, 0L) > then);
    }

    private void releaseDue() {
        Instant now = clock.instant();
        while (!backingOff.isEmpty() && !backOffEnd(backingOff.first()).isAfter(now)) {
            active.add(backingOff.pollFirst());
        }
        for (QueuedPod oldest = unschedulable.oldest();
                oldest != null && !oldest.queuedAt().plus(MAX_UNSCHEDULABLE_DURATION).isAfter(now);
                oldest = unschedulable.oldest()) {
            unschedulable.remove(oldest.pod().uid());
            requeue(oldest);
        }
    }

    private void requeue(QueuedPod pod) {
        if (!pod.pod().stage().gates().isEmpty()) {
            gated.put(pod.pod().uid(), pod);
        } else if (backOffEnd(pod).isAfter(clock.instant())) {
            backingOff.add(pod);
            ready.put(pod.pod().uid(), pod);
        } else {
            activate(pod);
        }
    }

    private void activate(QueuedPod pod) {
        active.add(pod);
        ready.put(pod.pod().uid(), pod);
    }

    private Instant backOffEnd(QueuedPod pod) {
        return pod.attempts() == 0
                ? pod.queuedAt()
                : pod.queuedAt().plus(backOff.after(Math.max(0, pod.attempts() - 1)));
    }

    /**
     * A Pod that is being scheduled.
     *
     * @param since the queue's sequence number when the attempt began
     * @param changed whether the Pod's requirements changed during the attempt
     */
    private record InFlightPod(QueuedPod pod, long since, boolean changed) {

        InFlightPod(QueuedPod pod, long since) {
            this(pod, since, false);
        }

        InFlightPod withPod(CachedPod newer) {
            boolean changes = changed || !pod.pod().hasSameRequirements(newer);
            return new InFlightPod(pod.withPod(newer), since, changes);
        }
    }
}
