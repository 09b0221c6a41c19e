package dev.kaptan.scheduler.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.scheduler.TestPods;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class ApiSchedulingReporterTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final TestApiServer api = new TestApiServer();
    private final StoredPod pod = new StoredPod(api.client, null);
    private final BlockingQueue<Event> written = new LinkedBlockingQueue<>();
    private final EventRecorder events =
            new EventRecorder(
                    sink(),
                    "default-scheduler",
                    "",
                    InstantSource.system(),
                    new SimpleMeterRegistry());
    private final ApiSchedulingReporter reporter = at(START);

    private ApiSchedulingReporter at(Instant time) {
        return new ApiSchedulingReporter(
                api.client, new ServerRelease(api.client), events, InstantSource.fixed(time));
    }

    @AfterEach
    void stop() {
        events.close();
        api.close();
    }

    private PodCondition condition() {
        return pod.condition("PodScheduled");
    }

    @Test
    void aScheduledPodGetsUpstreamsEvent() throws InterruptedException {
        var info = pod.info();
        long before = api.requests();
        reporter.scheduled(info, "node1");
        Event event = written.poll(30, TimeUnit.SECONDS);
        assertThat(event.getReason()).isEqualTo("Scheduled");
        assertThat(event.getMessage()).isEqualTo("Successfully assigned default/a to node1");
        assertThat(event.getInvolvedObject().getUid()).isEqualTo(info.uid());
        assertThat(api.requests()).isEqualTo(before);
    }

    @Test
    void anUnschedulablePodHasAConditionAndAnEvent() throws InterruptedException {
        reporter.unschedulable(pod.info(), "0/1 nodes are available: 1 Too many pods.", null);
        assertThat(written.poll(30, TimeUnit.SECONDS).getReason()).isEqualTo("FailedScheduling");
        assertThat(condition().getStatus()).isEqualTo("False");
        assertThat(condition().getReason()).isEqualTo("Unschedulable");
        assertThat(condition().getMessage()).isEqualTo("0/1 nodes are available: 1 Too many pods.");
        assertThat(condition().getLastTransitionTime()).isEqualTo("2026-01-01T00:00:00Z");
    }

    @Test
    void aRecreatedPodIsNotPatched() {
        reporter.unschedulable(TestPods.pod("a"), "no room", null);
        assertThat(condition()).isNull();
    }

    @Test
    void theSameConditionIsNotWrittenTwice() {
        reporter.unschedulable(pod.info(), "no room", null);
        var info = pod.info();
        long before = api.requests();
        reporter.unschedulable(info, "no room", null);
        assertThat(api.requests()).isEqualTo(before);
    }

    @Test
    void aChangedMessageKeepsTheTransitionTime() {
        reporter.unschedulable(pod.info(), "no room", null);
        at(START.plusSeconds(60)).unschedulable(pod.info(), "no port", null);
        assertThat(condition().getMessage()).isEqualTo("no port");
        assertThat(condition().getLastTransitionTime()).isEqualTo("2026-01-01T00:00:00Z");
    }

    @Test
    void aNominationIsWrittenEvenIfTheConditionIsTheSame() {
        reporter.unschedulable(pod.info(), "no room", null);
        reporter.unschedulable(pod.info(), "no room", "n1");
        assertThat(pod.current().getStatus().getNominatedNodeName()).isEqualTo("n1");
    }

    @Test
    void aRejectedPatchDoesNotThrow() {
        api.failNext("PATCH", "/status", 500);
        reporter.failed(pod.info(), "binding rejected: no");
        assertThat(condition()).isNull();
        reporter.failed(pod.info(), "binding rejected: no");
        assertThat(condition().getReason()).isEqualTo("SchedulerError");
    }

    private EventSink sink() {
        return new EventSink() {
            @Override
            public void create(Event event) {
                written.add(event);
            }

            @Override
            public void repeat(Event event) {}
        };
    }
}
