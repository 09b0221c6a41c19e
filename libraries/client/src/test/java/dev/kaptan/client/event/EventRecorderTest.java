package dev.kaptan.client.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

@Timeout(60)
class EventRecorderTest {
    private final RecordingSink sink = new RecordingSink();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final EventRecorder recorder =
            new EventRecorder(sink, "tester", "", InstantSource.system(), meters);
    private final Pod pod =
            new PodBuilder()
                    .withNewMetadata()
                    .withNamespace("space")
                    .withName("pod")
                    .withUid("1")
                    .endMetadata()
                    .build();

    private static final class RecordingSink implements EventSink {
        private final BlockingQueue<Event> created = new LinkedBlockingQueue<>();
        private final BlockingQueue<Event> repeated = new LinkedBlockingQueue<>();
        private final Semaphore entered = new Semaphore(0);
        private volatile boolean forgetful;
        private volatile CountDownLatch gate = new CountDownLatch(0);

        @Override
        public void create(Event event) {
            var current = gate;
            entered.release();
            try {
                current.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            created.add(event);
        }

        @Override
        public void repeat(Event event) {
            if (forgetful) {
                throw new KubernetesClientException("gone", 404, null);
            }
            repeated.add(event);
        }
    }

    private Event repetition() throws InterruptedException {
        return sink.repeated.poll(30, TimeUnit.SECONDS);
    }

    @AfterEach
    void close() {
        recorder.close();
    }

    private Event next() throws InterruptedException {
        return sink.created.poll(30, TimeUnit.SECONDS);
    }

    @Test
    void recordsTheObjectReasonAndMessage() throws Exception {
        recorder.warning(pod, "FailedMount", "no such volume");
        var event = next();
        assertThat(event.getInvolvedObject().getName()).isEqualTo("pod");
        assertThat(event.getInvolvedObject().getUid()).isEqualTo("1");
        assertThat(event.getMetadata().getNamespace()).isEqualTo("space");
        assertThat(event.getType()).isEqualTo("Warning");
        assertThat(event.getReason()).isEqualTo("FailedMount");
        assertThat(event.getSource().getComponent()).isEqualTo("tester");
        assertThat(event.getCount()).isEqualTo(1);
    }

    @Test
    void aRepetitionRaisesTheCount() throws Exception {
        recorder.normal(pod, "Pulled", "image");
        var name = next().getMetadata().getName();
        for (int count = 2; count <= 3; count++) {
            recorder.normal(pod, "Pulled", "image");
            var event = repetition();
            assertThat(event.getMetadata().getName()).isEqualTo(name);
            assertThat(event.getCount()).isEqualTo(count);
        }
        assertThat(sink.created).isEmpty();
    }

    @Test
    void mergesTheRepetitionsOfAWaitingEventIntoOneWrite() throws Exception {
        blockTheWriter();
        for (int i = 0; i < 20; i++) {
            recorder.normal(pod, "Pulled", "image");
        }
        sink.gate.countDown();
        awaitIdle();
        assertThat(sink.created).extracting(Event::getCount).containsExactly(1, 20);
        assertThat(sink.repeated).isEmpty();
    }

    @Test
    void writesTheEventsOfDifferentObjectsConcurrently() throws Exception {
        blockTheWriter();
        for (int i = 0; i < 20; i++) {
            recorder.normal(pod("pod-" + i), "Pulled", "image");
        }
        var first = sink.gate;
        sink.gate = new CountDownLatch(1);
        first.countDown();
        assertThat(sink.entered.tryAcquire(4, 30, TimeUnit.SECONDS)).isTrue();
        assertThat(sink.entered.tryAcquire(100, TimeUnit.MILLISECONDS)).isFalse();
        sink.gate.countDown();
        awaitIdle();
        assertThat(sink.created).hasSize(21);
    }

    @Test
    void namesEventsUniquelyWhileTheClockStandsStill() throws Exception {
        try (var frozen = new EventRecorder(sink, "tester", "", () -> Instant.EPOCH, meters)) {
            frozen.normal(pod, "Pulled", "image");
            frozen.normal(pod, "Started", "container");
            assertThat(next().getMetadata().getName()).isNotEqualTo(next().getMetadata().getName());
        }
    }

    private void blockTheWriter() throws InterruptedException {
        sink.gate = new CountDownLatch(1);
        recorder.normal(pod("first"), "Pulled", "image");
        sink.entered.acquire();
    }

    private void awaitIdle() throws InterruptedException {
        Polling.await("the recorder is idle").until(recorder::isIdle);
    }

    private Pod pod(String name) {
        return new PodBuilder(pod).editMetadata().withName(name).endMetadata().build();
    }

    @Test
    void recreatesAnExpiredEventAndKeepsItsCount() throws Exception {
        recorder.normal(pod, "Pulled", "image");
        var first = next().getFirstTimestamp();
        sink.forgetful = true;
        recorder.normal(pod, "Pulled", "image");
        var again = next();
        assertThat(again.getCount()).isEqualTo(2);
        assertThat(again.getFirstTimestamp()).isEqualTo(first);
    }

    @Test
    void rateLimitsOneObjectWithoutAffectingOthers() throws Exception {
        for (int i = 0; i < 200; i++) {
            recorder.normal(pod, "Reason" + i, "message");
        }
        var other = new PodBuilder(pod).editMetadata().withUid("2").endMetadata().build();
        recorder.normal(other, "Pulled", "image");
        int heard = 0;
        while (!"2".equals(next().getInvolvedObject().getUid())) {
            heard++;
        }
        assertThat(heard).isEqualTo(25);
    }

    @Test
    void aggregatesSimilarEventsFromTheTenthOnwards() throws Exception {
        for (int i = 1; i <= 10; i++) {
            recorder.normal(pod, "SuccessfulCreate", "Created pod: web-" + i);
        }
        for (int i = 1; i < 10; i++) {
            assertThat(next().getMessage()).isEqualTo("Created pod: web-" + i);
        }
        var combined = next();
        assertThat(combined.getMessage())
                .isEqualTo("(combined from similar events): Created pod: web-10");
        for (int i = 11; i <= 15; i++) {
            recorder.normal(pod, "SuccessfulCreate", "Created pod: web-" + i);
            var event = repetition();
            assertThat(event.getMetadata().getName()).isEqualTo(combined.getMetadata().getName());
            assertThat(event.getMessage())
                    .isEqualTo("(combined from similar events): Created pod: web-" + i);
            assertThat(event.getCount()).isEqualTo(i - 9);
        }
        assertThat(sink.created).isEmpty();
    }

    @Test
    void repeatedWarningsDoNotRateLimitNormalEvents() {
        var correlator = new EventCorrelator();
        var regarding = ObjectReferences.to(pod);
        var warning =
                new EventContent("tester", regarding, EventType.WARNING, "Unhealthy", "failed");
        for (int i = 0; i < 25; i++) {
            correlator.correlate(warning, Instant.EPOCH);
        }
        var normal = new EventContent("tester", regarding, EventType.NORMAL, "Killing", "stopping");

        assertThat(correlator.correlate(warning, Instant.EPOCH))
                .isInstanceOf(EventCorrelator.CorrelationResult.RateLimited.class);
        assertThat(correlator.correlate(normal, Instant.EPOCH))
                .isInstanceOf(EventCorrelator.CorrelationResult.NewEvent.class);
    }

    @Test
    void rateLimitedEventsAreStillCounted() {
        var correlator = new EventCorrelator();
        var event =
                new EventContent(
                        "tester",
                        ObjectReferences.to(pod),
                        EventType.WARNING,
                        "BackOff",
                        "back-off");
        if (correlator.correlate(event, Instant.EPOCH)
                instanceof EventCorrelator.CorrelationResult.NewEvent fresh) {
            correlator.created(fresh.series(), "pod.1");
        }
        for (int i = 2; i <= 100; i++) {
            correlator.correlate(event, Instant.EPOCH);
        }
        var later = correlator.correlate(event, Instant.EPOCH.plus(Duration.ofMinutes(5)));
        assertThat(later)
                .isInstanceOfSatisfying(
                        EventCorrelator.CorrelationResult.RepeatedEvent.class,
                        repeated -> assertThat(repeated.series().count()).isEqualTo(101));
    }

    @Test
    void aNoisySourceDoesNotRateLimitOthers() throws Exception {
        for (int i = 0; i < 200; i++) {
            recorder.normal(pod, "Reason" + i, "message");
        }
        recorder.withSource("other").normal(pod, "Pulled", "image");
        for (int i = 0; i < 25; i++) {
            assertThat(next().getSource().getComponent()).isEqualTo("tester");
        }
        assertThat(next().getSource().getComponent()).isEqualTo("other");
    }

    @Test
    void aServerThatHangsNeverBlocksTheCaller() throws InterruptedException {
        blockTheWriter();
        int more = 300;
        for (int i = 0; i < EventRecorder.QUEUE_CAPACITY + more; i++) {
            recorder.normal(pod("pod-" + i), "Pulled", "image");
        }
        assertThat(meters.counter("events.dropped").count()).isEqualTo(more);
    }

    @Test
    void rateLimitedEventsTakeNoSpaceInTheBacklog() throws InterruptedException {
        blockTheWriter();
        for (int i = 0; i < EventRecorder.QUEUE_CAPACITY + 1; i++) {
            recorder.normal(pod, "Reason" + i, "message");
        }
        assertThat(meters.counter("events.dropped").count()).isZero();
    }
}
