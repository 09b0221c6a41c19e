package dev.kaptan.testcluster;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.gateway.Caller;
import dev.kaptan.junit.internal.Registration;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Routes the requests of clients that configure themselves to the one cluster that is running.
 * Their URL contains a generation, so that an operator that a test leaves running cannot reach the
 * cluster of the next class. Thread-safe.
 */
final class DefaultClientRouter implements RequestHandler {

    static final Caller APPLICATION = Caller.administrator("application", Caller.Role.CLIENT);

    private final List<RequestHandler> clusters = new ArrayList<>();
    private @Nullable HttpListener listener;
    private long generation = 1;

    synchronized String url() {
        if (listener == null) {
            listener = HttpListener.onLoopback();
            listener.start(this);
        }
        return listener.url() + prefix();
    }

    private String prefix() {
        return "/clusters/" + generation;
    }

    synchronized Registration add(RequestHandler cluster) {
        clusters.add(cluster);
        return () -> remove(cluster);
    }

    private synchronized void remove(RequestHandler cluster) {
        if (clusters.remove(cluster) && clusters.isEmpty()) {
            generation++;
        }
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        route(exchange).handle(exchange);
    }

    private synchronized RequestHandler route(Exchange exchange) {
        if (!exchange.rawPath().startsWith(prefix() + "/")) {
            throw rejection("its test class has ended. Create a new client for each class");
        }
        if (clusters.isEmpty()) {
            throw rejection(
                    "no test cluster is running yet. Send requests from @BeforeAll or later");
        }
        if (clusters.size() > 1) {
            throw rejection(
                    clusters.size()
                            + " test clusters are running in parallel. Use the injected client");
        }
        exchange.removePathPrefix(prefix().length());
        return clusters.getFirst();
    }

    private static ApiException rejection(String why) {
        return ApiException.badRequest(
                "kaptan-junit cannot route a client that configured itself: " + why);
    }
}
