package dev.kaptan.api.engine.server.inprocess;

import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.service.inprocess.InProcessRequest;
import dev.kaptan.service.inprocess.InProcessResponse;
import dev.kaptan.service.inprocess.InProcessServer;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Serves clients in this process on their own threads, and knows whether their watches are idle.
 * Thread-safe.
 */
public final class InProcessAdapter implements AutoCloseable {

    /** The streaming requests that are running, and the watches that their clients still read. */
    private final Set<InProcessExchange> streams = ConcurrentHashMap.newKeySet();

    private final LongAdder requests = new LongAdder();

    /** Returns what {@code KubernetesClientFactory} needs to open clients of a handler. */
    public InProcessServer serverOf(RequestHandler handler) {
        return (request, client) -> serve(handler, request, client);
    }

    /** Like {@link InProcessServer#serve}. */
    public void serve(
            RequestHandler handler, InProcessRequest request, Consumer<InProcessResponse> client)
            throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        requests.increment();
        var exchange = new InProcessExchange(request, client);
        if (request.streaming()) {
            streams.removeIf(InProcessExchange::isClosed);
            streams.add(exchange);
        }
        try {
            handler.handle(exchange);
            exchange.complete();
        } finally {
            exchange.abort();
            if (request.streaming() && !exchange.isOpenWatch()) {
                streams.remove(exchange);
            }
        }
    }

    /** Returns the number of requests so far. */
    public long requests() {
        return requests.sum();
    }

    /** Returns whether the reader of every watch has handled all events and waits for more. */
    public boolean isIdle() {
        return streams.stream().allMatch(InProcessExchange::isIdle);
    }

    /** Ends the open watches. */
    @Override
    public void close() {
        streams.forEach(InProcessExchange::disconnect);
    }
}
