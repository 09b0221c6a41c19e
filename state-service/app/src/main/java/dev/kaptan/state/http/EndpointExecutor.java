package dev.kaptan.state.http;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Runs HTTP endpoints outside the event loop, with limited concurrency. */
final class EndpointExecutor {

    static final int MAX_CONCURRENT_REQUESTS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(EndpointExecutor.class);

    private final EndpointHandler endpointHandler;
    private final Executor executor;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REQUESTS);

    EndpointExecutor(EndpointHandler endpointHandler, Executor executor) {
        this.endpointHandler = endpointHandler;
        this.executor = executor;
    }

    /** Handles a request. The callback receives exactly one response, on any thread. */
    void execute(String method, String target, Consumer<EndpointResponse> client) {
        if (!permits.tryAcquire()) {
            client.accept(EndpointResponse.BUSY);
            return;
        }
        executor.execute(() -> {
            EndpointResponse endpointResponse;
            try {
                endpointResponse = handle(method, target);
            } finally {
                permits.release();
            }
            client.accept(endpointResponse);
        });
    }

    private EndpointResponse handle(String method, String target) {
        EndpointRequest endpointRequest;
        try {
            endpointRequest = EndpointRequest.of(method, target);
        } catch (IllegalArgumentException badlyEscaped) {
            return EndpointResponse.BAD_REQUEST;
        }
        try {
            return endpointHandler.handle(endpointRequest);
        } catch (RuntimeException e) {
            LOG.error("{} {} failed unexpectedly", method, endpointRequest.path(), e);
            return EndpointResponse.FAILED;
        }
    }
}
