package dev.kaptan.scheduler.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.framework.DisruptionBudgetLookup;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.SchedulingConstraints;
import dev.kaptan.scheduler.plugins.StandardPlugins;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Device allocations are written before a Pod is bound. */
class DeviceBindingTest {

    private static final String FAILED = "failed plugin \"DynamicResources\" failed: ";

    private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
    private final AtomicInteger rejections = new AtomicInteger(1);
    private final AtomicInteger races = new AtomicInteger(1);
    private volatile RuntimeException rejection = new IllegalStateException("no");
    private volatile Runnable onReserve = () -> {};
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Scheduler scheduler = scheduler();
    private final Thread loop = Thread.ofVirtual().start(scheduler::run);

    @AfterEach
    void stop() throws InterruptedException {
        loop.interrupt();
        assertThat(loop.join(Duration.ofSeconds(30))).isTrue();
        executor.shutdownNow();
    }

    private String next() throws InterruptedException {
        return String.valueOf(reported.poll(1, TimeUnit.MINUTES));
    }

    private static CachedPod pod() {
        var rules =
                new SchedulingConstraints(
                        Map.of(),
                        null,
                        List.of(),
                        List.of(),
                        PodAffinityTerms.NONE,
                        List.of(),
                        List.of(new PodResourceClaimEntry("gpu", "c", false)),
                        Set.of());
        return TestPods.rules(TestPods.pod("p"), rules);
    }

    @Test
    void releasesDevicesAndRetriesWhenABindingIsRejected() throws InterruptedException {
        scheduler.eventHandlers().nodeUpdated(TestNodes.node("n"));
        scheduler.eventHandlers().podUpdated(pod());
        assertThat(next()).isEqualTo(FAILED + "taken");
        assertThat(List.of(next(), next(), next()))
                .containsExactly("written", "given back", "failed binding rejected: no");
        assertThat(List.of(next(), next())).containsExactly("written", "scheduled");
    }

    /** The Pod may already be running with its devices. */
    @Test
    void keepsDevicesWhenTheBindingResponseIsLost() throws InterruptedException {
        rejection = new UnknownOutcomeException(rejection);
        scheduler.eventHandlers().nodeUpdated(TestNodes.node("n"));
        scheduler.eventHandlers().podUpdated(pod());
        assertThat(next()).isEqualTo(FAILED + "taken");
        assertThat(List.of(next(), next()))
                .containsExactly("written", "failed binding rejected: no");
        assertThat(List.of(next(), next())).containsExactly("written", "scheduled");
    }

    @Test
    void continuesAfterAPodWithTooManyClaims() throws InterruptedException {
        rejections.set(0);
        races.set(0);
        onReserve =
                () -> {
                    onReserve = () -> {};
                    throw new StackOverflowError();
                };
        scheduler.eventHandlers().nodeUpdated(TestNodes.node("n"));
        scheduler.eventHandlers().podUpdated(pod());
        assertThat(next()).isEqualTo(FAILED + "java.lang.StackOverflowError");
        assertThat(List.of(next(), next())).containsExactly("written", "scheduled");
    }

    /** Devices reserved for a Pod are always either written or released. */
    @Test
    void reservesNothingForAPodThatAnotherSchedulerBinds() throws InterruptedException {
        rejections.set(0);
        races.set(0);
        onReserve = () -> scheduler.eventHandlers().podUpdated(pod().boundTo("n"));
        scheduler.eventHandlers().nodeUpdated(TestNodes.node("n"));
        scheduler.eventHandlers().podUpdated(pod());
        assertThat(next()).isEqualTo("written");
    }

    private Scheduler scheduler() {
        var filters = StandardPlugins.filters();
        return new Scheduler(
                "default-scheduler",
                new SchedulingAlgorithm(
                        filters,
                        StandardPlugins.scores(),
                        NodeSampling.ADAPTIVE,
                        new SplittableRandom(1)),
                new Preemption(filters, DisruptionBudgetLookup.NONE, new SplittableRandom(2)),
                new SchedulerApiWriters(
                        (pod, node) -> {
                            if (rejections.getAndDecrement() > 0) {
                                throw rejection;
                            }
                            return true;
                        },
                        (victim, preemptor) -> {},
                        new RecordingReporter(reported),
                        (pod, nodeName) -> null,
                        new FakeDeviceBinder()),
                new ApiExecutor(executor, 4),
                new SchedulerMetrics(
                        new SimpleMeterRegistry(), InstantSource.system(), "default-scheduler"),
                InstantSource.system());
    }

    private final class FakeDeviceBinder implements DeviceBinder {
        @Override
        public @Nullable Reservation reserve(PodInfo pod, String nodeName) {
            onReserve.run();
            if (races.getAndDecrement() > 0) {
                throw new IllegalStateException("taken");
            }
            return new Reservation() {
                @Override
                public void preBind() {
                    reported.add("written");
                }

                @Override
                public void unreserve() {
                    reported.add("given back");
                }
            };
        }
    }

    private record RecordingReporter(BlockingQueue<String> reported) implements SchedulingReporter {

        @Override
        public void nominate(CachedPod pod, @Nullable String nodeName) {}

        @Override
        public void scheduled(CachedPod pod, String nodeName) {
            reported.add("scheduled");
        }

        @Override
        public void unschedulable(CachedPod pod, String message, @Nullable String nominatedNode) {
            reported.add("unschedulable " + message);
        }

        @Override
        public void failed(CachedPod pod, String message) {
            reported.add("failed " + message);
        }
    }
}
