package dev.kaptan.testcluster;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.observation.cluster.TestCluster;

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

    /** Serves reads until a test's cluster runs, for conditions such as {@code @EnabledIf}. */
    private @Nullable TestCluster standIn;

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
        if (standIn != null) {
            standIn.close();
            standIn = null;
        }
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
            throw rejection(
                    "its test class has ended, or its cluster has. Create a new client for each"
                            + " cluster");
        }
        exchange.removePathPrefix(prefix().length());
        if (clusters.isEmpty() && !isPlainRead(exchange)) {
            throw rejection(
                    "no test cluster is running yet. Send requests from @BeforeAll or later");
        }
        if (clusters.size() > 1) {
            throw rejection(
                    clusters.size()
                            + " test clusters are running in parallel. Annotate the test class with"
                            + " JUnit's @Isolated, or run classes in parallel JVMs instead of"
                            + " threads (Maven's forkCount, Gradle's maxParallelForks)");
        }
        return clusters.isEmpty() ? standIn().handler(APPLICATION) : clusters.getFirst();
    }

    private static boolean isPlainRead(Exchange exchange) {
        return exchange.method().equals("GET") && !exchange.context().info().verb().equals("watch");
    }

    private TestCluster standIn() {
        if (standIn == null) {
            standIn =
                    new TestCluster(
                            clock -> InMemoryServerSettings.of(clock, 6443, true),
                            KaptanCluster.builder().nodes(1));
            standIn.enableComponents();
        }
        return standIn;
    }

    private static ApiException rejection(String why) {
        return ApiException.badRequest(
                "kaptan-junit cannot route a client that configured itself: " + why);
    }
}
