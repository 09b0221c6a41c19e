package dev.kaptan.agent.worker;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

import java.util.concurrent.Executors;

class PodWorkersTest {

    @Test
    void ignoresWatchEventsAfterShutdown() {
        // No worker dependency may be used after shutdown, so the test provides none.
        var workers = new PodWorkers(null, Executors.newVirtualThreadPerTaskExecutor());
        workers.close();
        assertThatCode(() -> workers.wake("uid")).doesNotThrowAnyException();
    }
}
