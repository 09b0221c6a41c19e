package dev.kaptan.client.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.plugin.controller.Reconciler;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(60)
class ControllerTest {
    private final ControllerFactory controllers =
            new ControllerFactory(new SimpleMeterRegistry(), InstantSource.system(), "test");

    @Test
    void aFailureIsRetriedUntilItSucceeds() throws Exception {
        var attempts = new AtomicInteger();
        var succeeded = new CountDownLatch(1);
        Reconciler<String> flaky =
                key -> {
                    if (attempts.incrementAndGet() < 4) {
                        throw new IllegalStateException("not yet");
                    }
                    succeeded.countDown();
                    return ReconcileResult.done();
                };
        try (var controller = controllers.controller("flaky", 2, flaky)) {
            controller.start();
            controller.queue().add("key");
            assertThat(succeeded.await(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(attempts).hasValue(4);
    }

    @ParameterizedTest
    @ValueSource(classes = {StackOverflowError.class, NoClassDefFoundError.class})
    void anErrorDoesNotKillTheWorker(Class<? extends Error> type) throws Exception {
        var error = type.getConstructor().newInstance();
        var others = new CountDownLatch(1);
        Reconciler<String> deep =
                key -> {
                    if (key.equals("deep")) {
                        throw error;
                    }
                    others.countDown();
                    return ReconcileResult.done();
                };
        try (var controller = controllers.controller("deep", 1, deep)) {
            controller.start();
            controller.queue().add("deep");
            controller.queue().add("other");
            assertThat(others.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void closingInterruptsAWorkerThatBlocks() throws Exception {
        var working = new CountDownLatch(1);
        var interrupted = new CountDownLatch(1);
        Reconciler<String> stuck =
                key -> {
                    working.countDown();
                    try {
                        Thread.sleep(60_000);
                    } catch (InterruptedException e) {
                        interrupted.countDown();
                        throw e;
                    }
                    return ReconcileResult.done();
                };
        var controller = controllers.controller("stuck", 1, stuck);
        controller.start();
        controller.queue().add("key");
        assertThat(working.await(30, TimeUnit.SECONDS)).isTrue();
        controller.close();
        assertThat(interrupted.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void workersRunAtTheSameTimeEndWhenIdleAndReturn() throws Exception {
        var together = new CyclicBarrier(3);
        var workers = new LinkedBlockingQueue<Thread>();
        Reconciler<Integer> meeting =
                key -> {
                    together.await();
                    workers.add(Thread.currentThread());
                    return ReconcileResult.done();
                };
        try (var controller = controllers.controller("meeting", 3, meeting)) {
            List.of(1, 2, 3).forEach(controller.queue()::add);
            controller.start();
            for (int i = 0; i < 3; i++) {
                assertThat(workers.take().join(Duration.ofSeconds(30))).isTrue();
            }
            List.of(1, 2, 3).forEach(controller.queue()::add);
            assertThat(List.of(workers.take(), workers.take(), workers.take()))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void aStartedControllerCanBeClosedBeforeAnythingHappened() {
        var controller = controllers.<String>controller("idle", 3, key -> ReconcileResult.done());
        controller.start();
        controller.close();
        assertThat(controller.queue().depth()).isZero();
    }
}
