package dev.kaptan.network.http;

import dev.kaptan.plugin.cache.ObjectKey;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** A proxy with one route to one endpoint, and whatever a test opens around it. */
final class ProxyFixture implements AutoCloseable {

    static final ServiceBackend SERVICE =
            new ServiceBackend(new ObjectKey("default", "web"), null, 80);

    volatile BackendEndpoint endpoint;
    volatile HttpRouter router = request -> RoutingDecision.forwardTo(SERVICE);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final HttpProxyServer server;
    final int port;

    ProxyFixture() {
        this(ChannelBudget.PROCESS);
    }

    ProxyFixture(ChannelBudget budget) {
        this((_, _, _) -> true, ExternalNameResolver.SYSTEM, budget);
    }

    ProxyFixture(NetworkPolicyCheck policies, ExternalNameResolver resolver, ChannelBudget budget) {
        server =
                new HttpProxyServer(
                        (service, tried) -> tried.isEmpty() ? endpoint : null,
                        policies,
                        Duration.ofMinutes(1),
                        resolver,
                        budget);
        port = server.open(request -> router.route(request), null);
    }

    int securePort(SniKeyManager certificates) {
        return server.open(request -> router.route(request), certificates);
    }

    <T extends AutoCloseable> T closeLater(T resource) {
        open.push(resource);
        return resource;
    }

    RawPod pod(RawPod.Script script) throws IOException {
        var pod = closeLater(new RawPod(script));
        forwardTo(pod.port(), BackendProtocol.HTTP);
        return pod;
    }

    void forwardTo(int backendPort, BackendProtocol protocol) {
        endpoint = new BackendEndpoint("127.0.0.1", backendPort, protocol);
    }

    void use(ForwardOptions options) {
        router = request -> RoutingDecision.forwardTo(SERVICE, options);
    }

    RawConnection send(String text) throws IOException {
        return closeLater(RawConnection.to(port)).send(text);
    }

    RawConnection get(String path) throws IOException {
        return send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n");
    }

    @Override
    public void close() throws Exception {
        server.close();
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
