package dev.kaptan.scheduler.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.scheduler.TestPods;

import io.fabric8.kubernetes.api.model.Event;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.time.InstantSource;

class ApiEvictorTest {

    private static final InstantSource CLOCK =
            InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));

    private final TestApiServer api = new TestApiServer();
    private final StoredPod victim = new StoredPod(api.client, "node1");
    private final EventRecorder events =
            new EventRecorder(
                    new NoOpEventSink(), "default-scheduler", "", CLOCK, new SimpleMeterRegistry());
    private final ApiEvictor evictor = new ApiEvictor(api.client, events, CLOCK);

    @AfterEach
    void stop() {
        events.close();
        api.close();
    }

    @Test
    void aVictimIsMarkedAndDeleted() {
        evictor.evict(
                victim.info(), TestPods.withSchedulerName(TestPods.pod("b"), "second-scheduler"));
        var mark = victim.condition("DisruptionTarget");
        assertThat(mark.getStatus()).isEqualTo("True");
        assertThat(mark.getReason()).isEqualTo("PreemptionByScheduler");
        assertThat(mark.getMessage())
                .isEqualTo("second-scheduler: preempting to accommodate a higher priority pod");
        assertThat(mark.getLastTransitionTime()).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(victim.current().getMetadata().getDeletionTimestamp()).isNotNull();
    }

    @Test
    void aVictimThatCannotBeMarkedIsNotDeleted() {
        var info = victim.info();
        api.failNext("PATCH", "/status", 409);
        assertThatThrownBy(() -> evictor.evict(info, TestPods.pod("b")))
                .isInstanceOf(ApiRequestException.class);
        assertThat(victim.current().getMetadata().getDeletionTimestamp()).isNull();
    }

    @Test
    void aRecreatedPodWithTheVictimsNameIsNotDeleted() {
        assertThatThrownBy(() -> evictor.evict(TestPods.pod("a"), TestPods.pod("b")))
                .isInstanceOf(ApiRequestException.class);
        assertThat(victim.condition("DisruptionTarget")).isNull();
        assertThat(victim.current().getMetadata().getDeletionTimestamp()).isNull();
    }

    private static final class NoOpEventSink implements EventSink {
        @Override
        public void create(Event event) {}

        @Override
        public void repeat(Event event) {}
    }
}
