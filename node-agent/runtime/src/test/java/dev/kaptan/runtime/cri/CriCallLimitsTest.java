package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cri.api.Cri;
import dev.kaptan.cri.api.RuntimeServiceGrpc;

import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Tests how many calls reach an engine that does not respond until the test lets it. */
@Timeout(120)
class CriCallLimitsTest {
    private static final int CALLERS = 20;

    @TempDir Path directory;

    private final CompletableFuture<Boolean> responding = new CompletableFuture<>();
    private final Semaphore sandboxStops = new Semaphore(0);
    private final Semaphore containerStops = new Semaphore(0);
    private final Semaphore starts = new Semaphore(0);
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final List<Future<?>> calls = new ArrayList<>();
    private FakeCriEngine engine;
    private CriRuntime runtime;

    private final class StalledEngine extends RuntimeServiceGrpc.RuntimeServiceImplBase {
        @Override
        public void stopPodSandbox(
                Cri.StopPodSandboxRequest request,
                StreamObserver<Cri.StopPodSandboxResponse> response) {
            hold(sandboxStops, response, Cri.StopPodSandboxResponse.getDefaultInstance());
        }

        @Override
        public void stopContainer(
                Cri.StopContainerRequest request,
                StreamObserver<Cri.StopContainerResponse> response) {
            hold(containerStops, response, Cri.StopContainerResponse.getDefaultInstance());
        }

        @Override
        public void startContainer(
                Cri.StartContainerRequest request,
                StreamObserver<Cri.StartContainerResponse> response) {
            hold(starts, response, Cri.StartContainerResponse.getDefaultInstance());
        }

        private <T> void hold(Semaphore arrivals, StreamObserver<T> response, T value) {
            arrivals.release();
            responding.thenRun(() -> {
                response.onNext(value);
                response.onCompleted();
            });
        }
    }

    @BeforeEach
    void start() throws IOException {
        engine = new FakeCriEngine(directory, new StalledEngine());
        runtime = engine.runtime();
    }

    @AfterEach
    void everyCallSucceeds() throws Exception {
        responding.complete(true);
        for (var call : calls) {
            call.get();
        }
        callers.shutdown();
        engine.close();
    }

    private void callConcurrently(Runnable call) {
        for (int i = 0; i < CALLERS; i++) {
            calls.add(callers.submit(call));
        }
    }

    @Test
    void teardownsAndStartsAreLimitedAndDoNotWaitForEachOther() throws InterruptedException {
        callConcurrently(() -> runtime.stopSandbox("id"));
        sandboxStops.acquire(4);
        callConcurrently(() -> runtime.startContainer("id"));
        starts.acquire(4);
        assertThat(sandboxStops.tryAcquire(200, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(starts.availablePermits()).isZero();
    }

    @Test
    void stopsArePacedButDoNotWaitForTheGracePeriodsOfOthers() throws InterruptedException {
        long start = System.nanoTime();
        callConcurrently(() -> runtime.stopContainer("id", Duration.ofHours(1)));
        containerStops.acquire(CALLERS);
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .as("eight in 500 ms")
                .isGreaterThan(Duration.ofMillis(950));
    }
}
