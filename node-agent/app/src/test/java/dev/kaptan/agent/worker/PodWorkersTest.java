package dev.kaptan.agent.worker;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

import java.util.concurrent.Executors;

class PodWorkersTest {

    @Test
    void aWatchMayDeliverAfterTheEnd() {
        // Nothing that a worker works with may be touched any more: there is nothing.
        var workers = new PodWorkers(null, Executors.newVirtualThreadPerTaskExecutor());
        workers.close();
        assertThatCode(() -> workers.wake("uid")).doesNotThrowAnyException();
    }
}
