package dev.kaptan.scheduler.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.framework.DisruptionBudgetLookup;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.model.PodSchedulingState;
import dev.kaptan.scheduler.plugins.StandardPlugins;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

class SchedulerTest {

    private static final BiConsumer<PodId, String> ACCEPT = (pod, node) -> {};

    private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private volatile BiConsumer<PodId, String> api = ACCEPT;
    private final Scheduler scheduler = scheduler();
    private final SchedulerEventHandlers eventHandlers = scheduler.eventHandlers();
    private final Thread loop = Thread.ofVirtual().start(scheduler::run);

    @AfterEach
    void stop() throws InterruptedException {
        loop.interrupt();
        assertThat(loop.join(Duration.ofSeconds(30))).isTrue();
        executor.shutdownNow();
    }

    @Test
    void bindsAPodAndReportsIt() throws InterruptedException {
        eventHandlers.nodeUpdated(TestNodes.node("n"));
        eventHandlers.podUpdated(TestPods.pod("a"));
        assertThat(next()).isEqualTo("scheduled default/a n");
        assertThat(attempts("scheduled")).isEqualTo(1);
    }

    @Test
    void bindsAnUnschedulablePodWhenANodeIsAdded() throws InterruptedException {
        eventHandlers.podUpdated(TestPods.pod("a"));
        assertThat(next()).isEqualTo("unschedulable default/a no nodes available to schedule pods");
        eventHandlers.nodeUpdated(TestNodes.node("n"));
        assertThat(next()).isEqualTo("scheduled default/a n");
    }

    @Test
    void doesNotOvercommitWhileTheApiIsSlow() throws InterruptedException {
        eventHandlers.nodeUpdated(TestNodes.withCpuAndMemory("n", 1000, 1000));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("a"), 600, 0));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("b"), 600, 0));
        assertThat(List.of(next(), next()))
                .containsExactlyInAnyOrder(
                        "scheduled default/a n",
                        "unschedulable default/b 0/1 nodes are available: 1 Insufficient cpu."
                                + " preemption: 0/1 nodes are available: 1 No preemption victims"
                                + " found for incoming pod.");
    }

    @Test
    void aRejectedBindingFreesResourcesAndRetriesThePod() throws InterruptedException {
        var rejected = new AtomicBoolean();
        api =
                (pod, node) -> {
                    if (rejected.compareAndSet(false, true)) {
                        reject(pod, node);
                    }
                };
        eventHandlers.nodeUpdated(TestNodes.withCpuAndMemory("n", 1000, 1000));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("a"), 600, 0));
        assertThat(next()).isEqualTo("failed default/a binding rejected: the API is down");
        assertThat(next()).isEqualTo("scheduled default/a n");
        assertThat(attempts("error")).isEqualTo(1);
    }

    @Test
    void aPodDeletedDuringBindingIsNotRetried() throws InterruptedException {
        api =
                (pod, node) -> {
                    eventHandlers.podDeleted(pod.uid());
                    reject(pod, node);
                };
        eventHandlers.nodeUpdated(TestNodes.withCpuAndMemory("n", 1000, 1000));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("a"), 600, 0));
        assertThat(next()).startsWith("failed default/a");
        api = ACCEPT;
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("b"), 600, 0));
        assertThat(next()).isEqualTo("scheduled default/b n");
        assertThat(reported.poll(1500, TimeUnit.MILLISECONDS)).isNull();
    }

    @Test
    void aPendingPodGetsTheResourcesOfADeletedPod() throws InterruptedException {
        eventHandlers.nodeUpdated(TestNodes.withCpuAndMemory("n", 1000, 1000));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("old"), 600, 0).boundTo("n"));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("new"), 600, 0));
        assertThat(next()).startsWith("unschedulable default/new");
        eventHandlers.podDeleted("uid-old");
        assertThat(next()).isEqualTo("scheduled default/new n");
    }

    @Test
    void aTerminatedPodConsumesNoResources() throws InterruptedException {
        eventHandlers.nodeUpdated(TestNodes.withCpuAndMemory("n", 1000, 1000));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("job"), 600, 0).boundTo("n"));
        var finished = new PodSchedulingState("n", false, true, List.of(), null, 1);
        eventHandlers.podUpdated(
                TestPods.stage(TestPods.withRequests(TestPods.pod("job"), 600, 0), finished));
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("a"), 600, 0));
        assertThat(next()).isEqualTo("scheduled default/a n");
    }

    @Test
    void skipsTerminatingGatedAndOtherSchedulersPods() throws InterruptedException {
        eventHandlers.nodeUpdated(TestNodes.node("n"));
        eventHandlers.podUpdated(
                TestPods.withSchedulerName(TestPods.pod("foreign"), "other-scheduler"));
        var terminating = new PodSchedulingState(null, true, false, List.of(), null, 1);
        eventHandlers.podUpdated(TestPods.stage(TestPods.pod("dying"), terminating));
        eventHandlers.podUpdated(TestPods.gated(TestPods.pod("gated"), "quota"));
        eventHandlers.podUpdated(TestPods.pod("mine"));
        assertThat(next()).isEqualTo("scheduled default/mine n");
        assertThat(reported.poll(100, TimeUnit.MILLISECONDS)).isNull();
        assertThat(pending("gated")).isEqualTo(1);
    }

    @Test
    void reservesTheVictimsResourcesForThePreemptor() throws InterruptedException {
        eventHandlers.nodeUpdated(TestNodes.withCpuAndMemory("n", 1000, 1000));
        CachedPod lesser = TestPods.withRequests(TestPods.pod("lesser"), 600, 0).boundTo("n");
        eventHandlers.podUpdated(lesser);
        eventHandlers.podUpdated(
                TestPods.priority(TestPods.withRequests(TestPods.pod("vip"), 600, 0), 10));
        assertThat(List.of(next(), next()))
                .containsExactly(
                        "unschedulable default/vip 0/1 nodes are available: 1 Insufficient cpu."
                                + " nominated n",
                        "evicted default/lesser for default/vip");
        eventHandlers.podDeleted(lesser.uid());
        eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("thief"), 600, 0));
        assertThat(List.of(next(), next()))
                .satisfiesExactlyInAnyOrder(
                        one -> assertThat(one).startsWith("unschedulable default/thief"),
                        one -> assertThat(one).isEqualTo("scheduled default/vip n"));
    }

    @Test
    void aBurstOfEventsDoesNotStarveBinding() throws InterruptedException {
        Thread storm = Thread.ofPlatform().daemon().start(this::storm);
        for (int i = 0; i < 100; i++) {
            eventHandlers.podUpdated(TestPods.withRequests(TestPods.pod("p" + i), 1, 1));
        }
        for (int bound = 0; bound < 100; ) {
            bound += next().startsWith("scheduled") ? 1 : 0;
        }
        storm.interrupt();
        storm.join();
    }

    private void storm() {
        for (int i = 0; !Thread.currentThread().isInterrupted(); i++) {
            eventHandlers.nodeUpdated(
                    TestNodes.withCpuAndMemory("n" + i % 50, 1000 + i % 7, 1L << 30));
        }
    }

    private String next() throws InterruptedException {
        String next = reported.poll(60, TimeUnit.SECONDS);
        assertThat(next).as("a report within 60 s").isNotNull();
        return next;
    }

    private double attempts(String result) {
        return registry.get("scheduler.schedule.attempts").tag("result", result).counter().count();
    }

    private double pending(String queue) {
        return registry.get("scheduler.pending.pods").tag("queue", queue).gauge().value();
    }

    private static void reject(PodId pod, String node) {
        throw new IllegalStateException("the API is down");
    }

    private Scheduler scheduler() {
        return new Scheduler(
                "default-scheduler",
                new SchedulingAlgorithm(
                        StandardPlugins.filters(),
                        StandardPlugins.scores(),
                        NodeSampling.ADAPTIVE,
                        new SplittableRandom(1)),
                new Preemption(
                        StandardPlugins.filters(),
                        DisruptionBudgetLookup.NONE,
                        new SplittableRandom(2)),
                new SchedulerApiWriters(
                        (pod, node) -> {
                            api.accept(CachedPod.of(pod).id(), node);
                            return true;
                        },
                        (victim, preemptor) ->
                                reported.add("evicted " + victim.id() + " for " + preemptor.id()),
                        new RecordingReporter(reported)),
                new ApiExecutor(executor, 4),
                new SchedulerMetrics(registry, InstantSource.system(), "default-scheduler"),
                InstantSource.system());
    }

    private record RecordingReporter(BlockingQueue<String> reported) implements SchedulingReporter {

        @Override
        public void nominate(CachedPod pod, @Nullable String nodeName) {}

        @Override
        public void scheduled(CachedPod pod, String nodeName) {
            reported.add("scheduled " + pod.id() + " " + nodeName);
        }

        @Override
        public void unschedulable(CachedPod pod, String message, String nominatedNode) {
            String nomination = nominatedNode == null ? "" : " nominated " + nominatedNode;
            reported.add("unschedulable " + pod.id() + " " + message + nomination);
        }

        @Override
        public void failed(CachedPod pod, String message) {
            reported.add("failed " + pod.id() + " " + message);
        }
    }
}
