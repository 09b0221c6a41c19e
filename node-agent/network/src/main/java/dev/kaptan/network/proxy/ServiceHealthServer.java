package dev.kaptan.network.proxy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.RetryingSocketBinder;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serves each Service's {@code healthCheckNodePort}, which tells load balancers whether this host
 * has endpoints. Not thread-safe.
 */
final class ServiceHealthServer implements AutoCloseable {

    private record Check(int port, AtomicInteger endpoints, List<RetryingSocketBinder> servers) {
        void stop() {
            servers.forEach(RetryingSocketBinder::close);
        }
    }

    private final Map<ObjectKey, Check> checks = new HashMap<>();
    private final List<String> addresses;

    /**
     * Creates the server.
     *
     * @param addresses where to listen, as soon as the host has the address and the port is free
     */
    ServiceHealthServer(List<String> addresses) {
        this.addresses = List.copyOf(addresses);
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
            known.stop();
            checks.remove(service);
        }
        if (port != 0) {
            var count = new AtomicInteger(endpoints);
            var servers =
                    addresses.stream()
                            .map(each ->
                                    RetryingSocketBinder.start(
                                            new InetSocketAddress(each, port),
                                            address -> serve(service, address, count)))
                            .toList();
            checks.put(service, new Check(port, count, servers));
        }
    }

    private static Closeable serve(
            ObjectKey service, InetSocketAddress address, AtomicInteger endpoints)
            throws IOException {
        // A socket fails more cheaply than a server, which leaks its channel if it cannot bind.
        new ServerSocket(address.getPort(), 1, address.getAddress()).close();
        var server = HttpServer.create(address, 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> respond(exchange, service, endpoints.get()));
        server.start();
        return () -> server.stop(0);
    }

    private static void respond(HttpExchange exchange, ObjectKey service, int endpoints)
            throws IOException {
        try (exchange) {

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
        checks.values().forEach(Check::stop);
        checks.clear();
    }
}
