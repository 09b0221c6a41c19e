package dev.kaptan.network.http;

import dev.kaptan.network.proxy.ServiceRelay;
import dev.kaptan.plugin.cache.ObjectKey;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves Services with the TCP and UDP relays of Gateways. It starts no thread until it is used.
 */
public final class StreamServiceRelay implements ServiceRelay, AutoCloseable {
    private final NetworkPolicyCheck policyCheck;

    /** By the name that their backends have. */
    private final Map<String, Supplier<Route>> routes = new ConcurrentHashMap<>();

    private @Nullable HttpProxyServer server;

    public StreamServiceRelay(NetworkPolicyCheck policyCheck) {
        this.policyCheck = policyCheck;
    }

    @Override
    public synchronized Runnable open(
            InetSocketAddress address,
            boolean udp,
            Supplier<Route> route,
            Predicate<InetAddress> clients)
            throws IOException {
        if (server == null) {
            server = new HttpProxyServer(this::choose, policyCheck);
        }
        var name = address + (udp ? "/udp" : "/tcp");
        var backend =
                new ServiceBackend(new ObjectKey("", name), null, address.getPort(), udp, null);
        var stop =
                server.openAt(
                        address,
                        udp,
                        (_, client) ->
                                clients.test(client)
                                        ? backend.preferring(affinity(route.get(), client))
                                        : null);
        routes.put(name, route);
        return () -> {
            stop.run();
            routes.remove(name);
        };
    }

    /** Rendezvous hashing keeps a client with its endpoint while others come and go. */
    private static @Nullable Long affinity(Route route, InetAddress client) {
        return route.sticky()
                ? endpoints(route)
                        .map(BackendEndpoint::id)
                        .max(
                                Comparator.comparingLong(id ->
                                        new SplittableRandom(id ^ client.hashCode()).nextLong()))
                        .orElse(null)
                : null;
    }

    private static Stream<BackendEndpoint> endpoints(Route route) {
        return route.endpoints().stream()
                .map(each -> new BackendEndpoint(each.getHostString(), each.getPort()));
    }

    private @Nullable BackendEndpoint choose(ServiceBackend backend, List<BackendEndpoint> tried) {
        var route = routes.get(backend.service().name());
        if (route == null) {
            return null;
        }
        var left =
                endpoints(route.get())
                        .filter(each ->
                                tried.stream().noneMatch(failed -> failed.id() == each.id()))
                        .toList();
        return EndpointBalancer.pick(left, backend.preferred(), ThreadLocalRandom.current());
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.close();
        }
    }
}
