package dev.kaptan.network.proxy;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.RetryingSocketBinder;
import dev.kaptan.service.http.ConnectionLimits;
import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.http.SocketAcceptor;
import dev.kaptan.service.http.UnboundConnector;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serves each Service's {@code healthCheckNodePort}, which tells load balancers whether this host
 * has endpoints. Not thread-safe.
 */
final class ServiceHealthServer implements AutoCloseable {

    private record Check(
            ObjectKey service,
            int port,
            AtomicInteger endpoints,
            List<RetryingSocketBinder> servers) {
        void stop() {
            servers.forEach(RetryingSocketBinder::close);
        }
    }

    private final Map<ObjectKey, Check> checks = new HashMap<>();
    private final Map<Integer, Check> byPort = new ConcurrentHashMap<>();
    private final List<String> addresses;

    /** Serves all ports. It starts with the first connection. */
    private @Nullable ServerConnector connector;

    private boolean closed;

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
            byPort.remove(known.port(), known);
            closeConnections(known.port());
        }
        if (port != 0) {
            var check = new Check(service, port, new AtomicInteger(endpoints), new ArrayList<>());
            checks.put(service, check);
            byPort.put(port, check);
            for (var each : addresses) {
                check.servers()
                        .add(
                                RetryingSocketBinder.start(
                                        new InetSocketAddress(each, port),
                                        address -> SocketAcceptor.open(address, this::connector)));
            }
        }
    }

    private synchronized void closeConnections(int port) {
        if (connector != null) {
            connector.getConnectedEndPoints().stream()
                    .filter(each ->
                            each.getLocalSocketAddress() instanceof InetSocketAddress local
                                    && local.getPort() == port)
                    .forEach(EndPoint::close);
        }
    }

    private synchronized ServerConnector connector() {
        if (closed) {
            throw new IllegalStateException("the service proxy has stopped");
        }
        if (connector == null) {
            var server = new Server(RequestThreadPools.unbounded("health"));
            var http = new HttpConfiguration();
            http.setSendServerVersion(false);
            var unbound = new UnboundConnector(server, List.of(new HttpConnectionFactory(http)));
            server.addConnector(unbound);
            ConnectionLimits.install(server);
            server.setHandler(
                    new Handler.Abstract() {
                        @Override
                        public boolean handle(Request request, Response response, Callback done) {
                            var check = byPort.get(Request.getLocalPort(request));
                            if (check != null) {
                                respond(check.service(), check.endpoints().get(), response, done);
                            }
                            return check != null;
                        }
                    });
            LifeCycle.start(server);
            connector = unbound;
        }
        return connector;
    }

    private static void respond(
            ObjectKey service, int endpoints, Response response, Callback done) {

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
        var headers = response.getHeaders();
        headers.put("Content-Type", "application/json");
        headers.put("X-Content-Type-Options", "nosniff");
        headers.put("X-Load-Balancing-Endpoint-Weight", Integer.toString(endpoints));
        response.setStatus(endpoints > 0 ? 200 : 503);
        response.write(true, ByteBuffer.wrap(body), done);
    }

    @Override
    public synchronized void close() {
        closed = true;
        checks.values().forEach(Check::stop);
        checks.clear();
        if (connector != null) {
            LifeCycle.stop(connector.getServer());
        }
    }
}
