package dev.kaptan.scheduler.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.ManualClock;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.model.CachedPod;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Compares random operation sequences with a minimal model: the set of Pods still to be scheduled.
 */
class SchedulingQueueRandomTest {

    private static final int STEPS = 4000;
    private static final int NAMES = 30;

    private final ManualClock clock = new ManualClock();
    private final SchedulingQueue queue =
            new SchedulingQueue(clock, SchedulingQueue.DEFAULT_BACKOFF);
    private final Set<String> expected = new LinkedHashSet<>();
    private final List<String> inFlight = new ArrayList<>();
    private SplittableRandom random;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 42, 20261123})
    void losesNoPodAndReturnsNoneTwice(long seed) {
        random = new SplittableRandom(seed);
        for (int i = 0; i < STEPS; i++) {
            step();
            assertEachPodIsInOnePlace();
        }
        assertAllPodsAreEventuallyPolled();
    }

    private void step() {
        switch (random.nextInt(7)) {
            case 0, 1 -> put();
            case 2, 3 -> poll();
            case 4 -> finishOne();
            case 5 -> fireEvent();
            default -> removeOne();
        }
    }

    private void put() {
        CachedPod pod =
                TestPods.priority(TestPods.pod("p" + random.nextInt(NAMES)), random.nextInt(3));
        boolean gate = random.nextInt(5) == 0 && !expected.contains(pod.uid());
        queue.put(gate ? TestPods.gated(pod, "g") : pod);
        expected.add(pod.uid());
    }

    private void poll() {
        clock.advance(Duration.ofMillis(random.nextInt(3000)));
        QueuedPod polled = queue.poll();
        if (polled != null) {
            assertThat(inFlight).doesNotContain(polled.pod().uid());
            assertThat(expected).contains(polled.pod().uid());
            assertThat(polled.pod().stage().gates()).isEmpty();
            inFlight.add(polled.pod().uid());
        }
    }

    private void finishOne() {
        if (inFlight.isEmpty()) {
            return;
        }
        String uid = inFlight.remove(random.nextInt(inFlight.size()));
        switch (random.nextInt(3)) {
            case 0 -> queue.unschedulable(uid, anyEvents());
            case 1 -> queue.retry(uid);
            default -> {
                queue.done(uid);
                expected.remove(uid);
            }
        }
    }

    private Set<ClusterEvent> anyEvents() {
        var events = EnumSet.of(ClusterEvent.NODE_ADDED);
        events.add(ClusterEvent.values()[random.nextInt(ClusterEvent.values().length)]);
        return events;
    }

    private void fireEvent() {
        queue.onEvent(ClusterEvent.values()[random.nextInt(ClusterEvent.values().length)]);
    }

    private void removeOne() {
        String uid = "uid-p" + random.nextInt(NAMES);
        queue.remove(uid);
        expected.remove(uid);
        inFlight.remove(uid);
    }

    private void assertEachPodIsInOnePlace() {
        QueueSizes sizes = queue.sizes();
        int waiting = sizes.active() + sizes.backoff() + sizes.unschedulable() + sizes.gated();
        assertThat(waiting + inFlight.size()).isEqualTo(expected.size());
    }

    private void assertAllPodsAreEventuallyPolled() {
        inFlight.forEach(queue::retry);
        expected.forEach(uid -> queue.put(TestPods.pod(uid.substring("uid-".length()))));
        clock.advance(Duration.ofMinutes(6));
        var out = new LinkedHashSet<String>();
        for (QueuedPod pod = queue.poll(); pod != null; pod = queue.poll()) {
            out.add(pod.pod().uid());
        }
        // Pods flushed after five minutes may still be in backoff.
        clock.advance(Duration.ofSeconds(10));
        for (QueuedPod pod = queue.poll(); pod != null; pod = queue.poll()) {
            out.add(pod.pod().uid());
        }
        assertThat(out).containsExactlyInAnyOrderElementsOf(expected);
    }
}
