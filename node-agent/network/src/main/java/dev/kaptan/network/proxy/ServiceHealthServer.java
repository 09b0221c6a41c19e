package dev.kaptan.network.proxy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.client.cache.ObjectKey;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Serves each Service's {@code healthCheckNodePort}, which tells load balancers whether this host
 * has endpoints. Not thread-safe.
 */
final class ServiceHealthServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceHealthServer.class);

    private record Check(int port, AtomicInteger endpoints, HttpServer server) {}

    private final Map<ObjectKey, Check> checks = new HashMap<>();
    private final Predicate<InetAddress> open;

    /**
     * Creates the server.
     *
     * @param open tests whether requests to a given local address are accepted
     */
    ServiceHealthServer(Predicate<InetAddress> open) {
        this.open = open;
    }

    /**
     * Starts, updates or stops the health check server of a Service.
     *
     * @param port the {@code healthCheckNodePort}, or 0 if the Service has none
     * @param endpoints the number of ready local endpoints
     */
    void update(ObjectKey service, int port, int endpoints) {
        var known = checks.get(service);
        if (known != null && known.port() == port) {
            known.endpoints().set(endpoints);
            return;
        }
        if (known != null) {
            known.server().stop(0);
            checks.remove(service);
        }
        if (port != 0) {
            try {
                var count = new AtomicInteger(endpoints);
                checks.put(service, new Check(port, count, serve(service, port, count)));
            } catch (IOException e) {
                LOG.warn(
                        "failed to serve the health check of Service {} on port {}: {}",
                        service,
                        port,
                        e.getMessage());
            }
        }
    }

    private HttpServer serve(ObjectKey service, int port, AtomicInteger endpoints)
            throws IOException {
        var server = HttpServer.create(new InetSocketAddress(port), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> respond(exchange, service, endpoints.get()));
        server.start();
        return server;
    }

    private void respond(HttpExchange exchange, ObjectKey service, int endpoints)
            throws IOException {
        try (exchange) {
            if (!open.test(exchange.getLocalAddress().getAddress())) {
                return; // closes the connection
            }
            var body =
                    """
                    {
                    	"service": {
                    		"namespace": "%s",
                    		"name": "%s"
                    	},
                    	"localEndpoints": %d,
                    	"serviceProxyHealthy": true
                    }\
                    """
                            .formatted(service.namespace(), service.name(), endpoints)
                            .getBytes(StandardCharsets.UTF_8);
            var headers = exchange.getResponseHeaders();
            headers.set("Content-Type", "application/json");
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("X-Load-Balancing-Endpoint-Weight", Integer.toString(endpoints));
            exchange.sendResponseHeaders(endpoints > 0 ? 200 : 503, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        checks.values().forEach(check -> check.server().stop(0));
        checks.clear();
    }
}
