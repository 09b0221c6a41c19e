package dev.kaptan.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;

import java.time.InstantSource;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class PodEventRecorderTest {
    private static final Pod POD =
            new PodBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName("web")
                    .withUid("1")
                    .endMetadata()
                    .build();

    private final BlockingQueue<Event> written = new LinkedBlockingQueue<>();

    private final class Sink implements EventSink {
        @Override
        public void create(Event event) {
            written.add(event);
        }

        @Override
        public void repeat(Event event) {}
    }

    @Test
    void recordsNoWarningsDuringAgentShutdown() throws InterruptedException {
        try (var recorder =
                new EventRecorder(
                        new Sink(),
                        "kubelet",
                        "n",
                        InstantSource.system(),
                        new SimpleMeterRegistry())) {
            var events = new PodEventRecorder(recorder);
            Thread.currentThread().interrupt();
            events.warning(POD, null, "FailedMount", "interrupted");
            assertThat(Thread.interrupted()).isTrue();
            events.warning(POD, null, "FailedMount", "real");

            var first = written.poll(30, TimeUnit.SECONDS);
            assertThat(first).extracting(Event::getMessage).isEqualTo("real");
        }
    }
}
