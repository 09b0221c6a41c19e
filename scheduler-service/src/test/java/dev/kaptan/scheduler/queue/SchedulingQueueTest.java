package dev.kaptan.scheduler.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.ManualClock;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.model.CachedPod;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Set;

class SchedulingQueueTest {

    private static final Set<ClusterEvent> POD_FREED_EVENTS = Set.of(ClusterEvent.POD_FREED);

    private final ManualClock clock = new ManualClock();
    private final SchedulingQueue queue =
            new SchedulingQueue(clock, SchedulingQueue.DEFAULT_BACKOFF);

    @Test
    void pollsByPriorityThenInArrivalOrder() {
        queue.put(TestPods.pod("first"));
        queue.put(TestPods.pod("second"));
        queue.put(TestPods.priority(TestPods.pod("urgent"), 1000));
        assertThat(pollName()).isEqualTo("urgent");
        assertThat(pollName()).isEqualTo("first");
        assertThat(pollName()).isEqualTo("second");
        assertThat(queue.poll()).isNull();
    }

    @Test
    void hasNoDueTimeWhenEmpty() {
        assertThat(queue.nextDue()).isNull();
    }

    @Test
    void anUnschedulablePodWaitsForAnEventThatMayHelp() {
        CachedPod pod = parked("a");
        clock.advance(Duration.ofSeconds(20));
        queue.onEvent(ClusterEvent.NODE_LABELS_CHANGED);
        assertThat(queue.poll()).isNull();
        queue.onEvent(ClusterEvent.POD_FREED);
        assertThat(queue.poll().pod()).isEqualTo(pod);
    }

    @Test
    void anEventDoesNotShortenTheBackOff() {
        parked("a");
        queue.onEvent(ClusterEvent.POD_FREED);
        assertThat(queue.poll()).isNull();
        assertThat(queue.nextDue()).isEqualTo(clock.instant().plusSeconds(1));
        clock.advance(Duration.ofSeconds(1));
        assertThat(pollName()).isEqualTo("a");
    }

    @Test
    void theBackOffDoublesFromOneSecondToTen() {
        queue.put(TestPods.pod("a"));
        for (int seconds : new int[] {1, 2, 4, 8, 10, 10}) {
            assertThat(pollName()).isEqualTo("a");
            queue.retry("uid-a");
            assertThat(queue.nextDue()).isEqualTo(clock.instant().plusSeconds(seconds));
            clock.advance(Duration.ofSeconds(seconds));
        }
    }

    @Test
    void anEventDuringTheAttemptIsNotMissed() {
        queue.put(TestPods.pod("a"));
        queue.poll();
        queue.onEvent(ClusterEvent.POD_FREED);
        queue.unschedulable("uid-a", POD_FREED_EVENTS);
        assertThat(queue.sizes()).isEqualTo(new QueueSizes(0, 1, 0, 0));
    }

    @Test
    void anEventBeforeTheAttemptDoesNotRequeueThePod() {
        queue.put(TestPods.pod("a"));
        queue.onEvent(ClusterEvent.POD_FREED);
        queue.poll();
        queue.unschedulable("uid-a", POD_FREED_EVENTS);
        assertThat(queue.sizes()).isEqualTo(new QueueSizes(0, 0, 1, 0));
    }

    @Test
    void retriesAnUnschedulablePodAfterFiveMinutes() {
        parked("a");
        assertThat(queue.nextDue()).isEqualTo(clock.instant().plus(Duration.ofMinutes(5)));
        clock.advance(Duration.ofMinutes(5));
        assertThat(pollName()).isEqualTo("a");
    }

    @Test
    void aGatedPodWaitsForItsLastGate() {
        queue.put(TestPods.gated(TestPods.pod("a"), "quota", "audit"));
        queue.put(TestPods.gated(TestPods.pod("a"), "quota"));
        assertThat(queue.poll()).isNull();
        assertThat(queue.sizes()).isEqualTo(new QueueSizes(0, 0, 0, 1));
        queue.put(TestPods.pod("a"));
        assertThat(pollName()).isEqualTo("a");
    }

    @Test
    void aPodDeletedDuringItsAttemptIsNotRequeued() {
        queue.put(TestPods.pod("a"));
        queue.poll();
        queue.remove("uid-a");
        queue.unschedulable("uid-a", POD_FREED_EVENTS);
        queue.retry("uid-a");
        assertThat(queue.sizes()).isEqualTo(new QueueSizes(0, 0, 0, 0));
    }

    @Test
    void retriesAPodWhoseRequestsShrink() {
        queue.put(TestPods.withRequests(TestPods.pod("a"), 9000, 0));
        queue.poll();
        queue.unschedulable("uid-a", POD_FREED_EVENTS);
        queue.put(TestPods.withRequests(TestPods.pod("a"), 1000, 0));
        clock.advance(Duration.ofSeconds(1));
        assertThat(queue.poll().pod().demand().requests().cpuMillis()).isEqualTo(1000);
    }

    @Test
    void anIrrelevantUpdateDoesNotRequeueAPod() {
        CachedPod pod = parked("a");
        queue.put(pod);
        assertThat(queue.sizes()).isEqualTo(new QueueSizes(0, 0, 1, 0));
    }

    private CachedPod parked(String name) {
        CachedPod pod = TestPods.pod(name);
        queue.put(pod);
        queue.poll();
        queue.unschedulable(pod.uid(), POD_FREED_EVENTS);
        return pod;
    }

    private String pollName() {
        return queue.poll().pod().id().name();
    }
}
