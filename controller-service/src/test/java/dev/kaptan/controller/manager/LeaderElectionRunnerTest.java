package dev.kaptan.controller.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.plugin.controller.ControlLoop;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;

@Timeout(60)
class LeaderElectionRunnerTest {
    private static final InstantSource CLOCK = InstantSource.system();

    /** Points to no server, because no request is sent without leader election. */
    private final KubernetesClient client =
            KubernetesClientFactory.open(
                    new Credentials.Explicit("http://127.0.0.1:1", null, null, null, null), "test");

    private final EventRecorder events =
            new EventRecorder(EventSink.over(client), "test", "", CLOCK, new SimpleMeterRegistry());
    private final ControllerFactory controllers =
            new ControllerFactory(new SimpleMeterRegistry(), CLOCK, "leadership-test");
    private final RecordingLoop loop = new RecordingLoop();

    @AfterEach
    void close() {
        events.close();
        controllers.close();
        client.close();
    }

    @Test
    void withoutAnElectionItLeadsFromStartToClose() throws InterruptedException {
        var leadership =
                new LeaderElectionRunner(
                        null,
                        client,
                        () -> new SharedInformers(client, events.skips()),
                        controllers,
                        events,
                        CLOCK,
                        1,
                        context -> List.of(loop));
        assertThat(leadership.isLeader()).isFalse();
        leadership.start();
        loop.started.await();
        assertThat(leadership.isLeader()).isTrue();
        leadership.close();
        assertThat(leadership.isLeader()).isFalse();
        assertThat(loop.closed).isTrue();
    }

    private static final class RecordingLoop implements ControlLoop {
        private final CountDownLatch started = new CountDownLatch(1);
        private volatile boolean closed;

        @Override
        public void start() {
            started.countDown();
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
