package dev.kaptan.exploration.run;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.cluster.intercept.OpenWatches;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.exploration.fault.WriteFaultInjector;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.observation.timeline.Timeline;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Starts, kills and restarts an operator. A killed instance in this JVM still runs until it has
 * been stopped, but its requests are rejected and its watches are silent, so it cannot affect the
 * cluster.
 */
final class OperatorSupervisor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorSupervisor.class);

    /** Kubernetes restarts an operator that a fault has crashed, so only a crash loop is a bug. */
    private static final int MAX_CRASHES = 2;

    /** The limits of one run, which keep the timeline complete and the heap small. */
    private static final int MAX_WRITES = 5_000;

    private static final int MAX_REQUESTS = 50_000;
    private static final long MAX_BODY_BYTES = 128L << 20;

    private final Testbed testbed;
    private final Timeline timeline;
    private final WriteFaultInjector faults;
    private final AtomicInteger crashes = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicLong bodyBytes = new AtomicLong();
    private final AtomicReference<@Nullable RunFailure> failure = new AtomicReference<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger responses = new AtomicInteger();
    private volatile boolean requestExpected;
    private volatile Life current;
    private volatile CompletableFuture<?> starting = CompletableFuture.completedFuture(null);
    private boolean closed;

    OperatorSupervisor(Testbed testbed, WriteFaultInjector faults) {
        this.testbed = testbed;
        this.faults = faults;
        timeline = testbed.cluster().timeline();
        current = new Life();
    }

    private final class Life implements RequestInterceptor {

        private final OperatorInstance instance =
                testbed.newOperator(
                        new Caller(
                                Caller.OPERATOR, Caller.Role.CLIENT, testbed.operatorUser(), this));
        private volatile boolean killed;

        void start() {
            try {
                faults.deleteLeases();
                instance.start(this::crashed);
                timeline.note(Caller.OPERATOR, "has started");
            } catch (RunFailure notStarted) {
                crashed(notStarted);
            }
        }

        private void crashed(RunFailure crash) {
            if (killed) {
                return;
            }
            timeline.note(Caller.OPERATOR, String.valueOf(crash.getMessage()));
            if (faults.hasInjected() && crashes.incrementAndGet() <= MAX_CRASHES) {
                restart();
            } else {
                failure.compareAndSet(null, crash);
            }
        }

        /** Keeps watches open, because some frameworks exit the JVM when an informer fails. */
        @Override
        public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
            if (!killed && exceedsLimits(request)) {
                kill();
                failure.compareAndSet(
                        null,
                        new RunFailure(
                                RunFailure.Reason.FLOODS,
                                "The operator floods the API server: %d requests, of which %d writes with %d MiB, in one run. The last was: %s"
                                        .formatted(
                                                requests.get(),
                                                writes.get(),
                                                bodyBytes.get() >> 20,
                                                request)));
            }
            if (!killed) {
                requestExpected = false;
                inFlight.incrementAndGet();
                try {
                    return faults.intercept(request, next);
                } finally {
                    if (!request.resource()
                            .equals("leases")) { // a leader renews its Lease while it is idle
                        responses.incrementAndGet();
                    }
                    inFlight.decrementAndGet();
                }
            }
            if (request.info().verb().equals("watch")) {
                return next.proceed();
            }
            throw killedError();
        }

        void kill() {
            killed = true;
            var unused =
                    testbed.cluster()
                            .gateway()
                            .watches()
                            .delay(
                                    request -> request.caller().interceptor() == this,
                                    OpenWatches.INDEFINITE);
            instance.kill();
        }

        void stop() {
            try {
                instance.close();
            } catch (Exception e) {
                LOG.warn("the operator did not stop cleanly", e);
            }
        }
    }

    private boolean exceedsLimits(ClientRequest request) {
        return requests.incrementAndGet() > MAX_REQUESTS
                || (request.isWrite()
                        && (writes.incrementAndGet() > MAX_WRITES
                                || bodyBytes.addAndGet(request.request().body().read().length)
                                        > MAX_BODY_BYTES));
    }

    /** Returns the response to a killed instance. Clients do not retry it. */
    static ApiException killedError() {
        return ApiException.of(
                new Status(
                        Status.FAILURE,
                        "this instance of the operator was killed by the exploration",
                        "Forbidden",
                        null,
                        403));
    }

    /** Starts the first instance on the calling thread. */
    void start() {
        var started = new CompletableFuture<>();
        starting = started;
        try {
            current.start();
        } finally {
            started.complete(null);
        }
        requireHealthy();
    }

    /** Kills the instance at once, and replaces it in the background. */
    synchronized void restart() {
        if (closed) {
            return;
        }
        var old = current;
        old.kill();
        var next = new Life();
        current = next;
        starting =
                starting.thenRunAsync(
                        () -> {
                            old.stop();
                            next.start();
                        },
                        task ->
                                Thread.ofPlatform()
                                        .daemon()
                                        .name("kaptan-operator-restart")
                                        .start(task));
    }

    /**
     * @throws RunFailure if the operator has exited, floods the API server or did not start
     */
    void requireHealthy() {
        var reason = failure.get();
        if (reason != null) {
            throw reason;
        }
        if (starting.isCompletedExceptionally()) {
            throw new IllegalStateException("cannot restart the operator", starting.exceptionNow());
        }
    }

    /** Counts the operator as active until its next request, which it must repeat. */
    void expectRequest() {
        requestExpected = true;
    }

    /** Returns a check of whether the operator has used the API since the previous check. */
    BooleanSupplier activity() {
        var seen = new AtomicInteger(responses.get());
        return () -> {
            boolean waiting = requestExpected || inFlight.get() > 0;
            int count = responses.get();
            return seen.getAndSet(count) != count || waiting;
        };
    }

    boolean isRunning() {
        return starting.isDone();
    }

    boolean isBusy() {
        return current.instance.isBusy();
    }

    /** Waits up to a minute for a restart that is in progress. */
    void awaitStart() {
        starting.handle((result, thrown) -> true)
                .completeOnTimeout(false, 1, TimeUnit.MINUTES)
                .join();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        current.instance.kill();
        awaitStart();
        current.stop();
    }
}
