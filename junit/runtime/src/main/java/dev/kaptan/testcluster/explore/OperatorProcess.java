package dev.kaptan.testcluster.explore;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.exploration.gateway.Caller;
import dev.kaptan.exploration.gateway.ClientRequest;
import dev.kaptan.exploration.gateway.OpenWatches;
import dev.kaptan.exploration.gateway.RequestInterceptor;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Starts, kills and restarts an operator. A killed instance still runs until it has been stopped,
 * but its requests are rejected and its watches are silent, so it cannot affect the cluster.
 */
final class OperatorProcess implements AutoCloseable {

    static final String CLIENT = "operator";

    private static final Logger LOG = LoggerFactory.getLogger(OperatorProcess.class);

    private final Function<String, AutoCloseable> starter;
    private final Function<Caller, String> urls;
    private final RequestInterceptor interceptor;
    private final OpenWatches watches;
    private volatile Instance current;
    private volatile boolean restarted;
    private volatile CompletableFuture<?> starting = new CompletableFuture<>();

    /**
     * @param urls returns the URL at which a client is the given caller
     * @param interceptor sees the requests of the instance that is alive
     */
    OperatorProcess(
            Function<String, AutoCloseable> starter,
            Function<Caller, String> urls,
            RequestInterceptor interceptor,
            OpenWatches watches) {
        this.starter = starter;
        this.urls = urls;
        this.interceptor = interceptor;
        this.watches = watches;
        current = new Instance();
    }

    private final class Instance implements RequestInterceptor {

        private volatile boolean killed;
        private volatile @Nullable AutoCloseable handle;

        void start() {
            try {
                handle =
                        starter.apply(
                                urls.apply(
                                        new Caller(
                                                CLIENT,
                                                Caller.Role.CLIENT,
                                                InMemoryApiServer.ADMINISTRATOR,
                                                this)));
            } catch (RuntimeException failure) {
                if (!killed) {
                    throw failure;
                }
            }
        }

        /** Keeps watches open, because some frameworks exit the JVM when an informer fails. */
        @Override
        public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
            if (!killed) {
                return interceptor.intercept(request, next);
            }
            if (request.info().verb().equals("watch")) {
                return next.proceed();
            }
            throw killedError();
        }

        void stop() {
            var running = handle;
            handle = null;
            try {
                if (running != null) {
                    running.close();
                }
            } catch (Exception e) {
                LOG.warn("the operator did not stop cleanly", e);
            }
        }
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
        var started = starting;
        try {
            current.start();
        } finally {
            started.complete(null);
        }
    }

    /** Kills the instance at once, and replaces it in the background. */
    synchronized void restart() {
        var old = current;
        old.killed = true;
        restarted = true;
        var unused =
                watches.delay(
                        request -> request.caller().interceptor() == old, OpenWatches.INDEFINITE);
        var next = new Instance();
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
     * Returns whether an instance has started.
     *
     * @throws AssertionError if a restart failed
     */
    boolean isRunning() {
        var future = starting;
        if (future.isCompletedExceptionally()) {
            throw new AssertionError(
                    "After the restart, " + future.exceptionNow().getMessage(),
                    future.exceptionNow());
        }
        return future.isDone();
    }

    boolean wasRestarted() {
        return restarted;
    }

    /** Waits up to a minute for a restart that is in progress. */
    void awaitStart() {
        starting.handle((result, failure) -> true)
                .completeOnTimeout(false, 1, TimeUnit.MINUTES)
                .join();
    }

    @Override
    public void close() {
        awaitStart();
        current.stop();
    }
}
