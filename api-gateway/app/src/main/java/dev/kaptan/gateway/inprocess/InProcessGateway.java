package dev.kaptan.gateway.inprocess;

import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.inprocess.InProcessAdapter;
import dev.kaptan.gateway.engine.EngineStarter;
import dev.kaptan.gateway.node.LocalEndpoints;
import dev.kaptan.service.inprocess.InProcessRequest;
import dev.kaptan.service.inprocess.InProcessResponse;
import dev.kaptan.service.inprocess.InProcessServer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The gateway as clients in its process see it. Their requests skip TLS and HTTP, but pass the same
 * handler chain as all others.
 */
public final class InProcessGateway implements InProcessServer, AutoCloseable {

    /** Waiting for the engine is faster than failing, after which clients would back off. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private record Target(RequestHandler chain, EngineStarter engine) {}

    private final CountDownLatch connected = new CountDownLatch(1);
    private final LocalEndpoints endpoints = new LocalEndpoints();
    private final InProcessAdapter adapter = new InProcessAdapter();
    private volatile @Nullable Target target;

    public LocalEndpoints endpoints() {
        return endpoints;
    }

    /** Starts serving. Clients may send requests earlier; those wait. */
    public void connect(RequestHandler chain, EngineStarter engine) {
        target = new Target(chain, engine);
        connected.countDown();
    }

    @Override
    public void serve(InProcessRequest request, Consumer<InProcessResponse> client)
            throws IOException, InterruptedException {
        adapter.serve(awaitChain(), request, client);
    }

    private RequestHandler awaitChain() throws IOException, InterruptedException {
        var current = connected.await(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS) ? target : null;
        if (current == null) {
            throw new ConnectException("the API server is not running");
        }
        current.engine().awaitFirstAttempt(START_TIMEOUT);
        return current.chain();
    }

    /** Rejects further requests, as a closed port does. */
    @Override
    public void close() {
        target = null;
        connected.countDown();
    }
}
