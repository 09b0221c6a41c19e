package dev.kaptan.state.http;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Computes pages outside the event loop, a limited number at a time. */
final class EndpointExecutor {

    static final int MOST_AT_A_TIME = 64;

    private static final Logger LOG = LoggerFactory.getLogger(EndpointExecutor.class);

    private final EndpointHandler pages;
    private final Executor executor;
    private final Semaphore places = new Semaphore(MOST_AT_A_TIME);

    EndpointExecutor(EndpointHandler pages, Executor executor) {
        this.pages = pages;
        this.executor = executor;
    }

    /** Answers a request. The client gets its page on any thread, and exactly one. */
    void answer(String method, String target, Consumer<EndpointResponse> client) {
        if (!places.tryAcquire()) {
            client.accept(EndpointResponse.BUSY);
            return;
        }
        executor.execute(() -> {
            EndpointResponse page;
            try {
                page = pageFor(method, target);
            } finally {
                places.release();
            }
            client.accept(page);
        });
    }

    private EndpointResponse pageFor(String method, String target) {
        EndpointRequest query;
        try {
            query = EndpointRequest.of(method, target);
        } catch (IllegalArgumentException badlyEscaped) {
            return EndpointResponse.BAD_REQUEST;
        }
        try {
            return pages.answer(query);
        } catch (RuntimeException e) {
            LOG.error("{} {} failed for a reason that it should not", method, query.path(), e);
            return EndpointResponse.FAILED;
        }
    }
}
