package dev.kaptan.network.gateway;

import dev.kaptan.client.gateway.GatewayReferenceResolver;
import dev.kaptan.client.gateway.HostnameMatcher;
import dev.kaptan.client.gateway.ResolvedGateway;
import dev.kaptan.client.gateway.ResolvedRoute;
import dev.kaptan.client.gateway.RouteKind;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.network.passthrough.ServerNameRouter;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;

/**
 * Routes the connections on one passthrough port of a Gateway by their server name. Only the
 * listener with the most specific hostname handles a connection. Within it, the most specific route
 * hostname wins, then the oldest route.
 */
final class TlsPortRouter implements ServerNameRouter {

    /** The routes by listener hostname and then by route hostname. */
    private final Map<String, Map<String, ResolvedRoute>> listeners = new HashMap<>();

    private final IntUnaryOperator random;

    private TlsPortRouter(IntUnaryOperator random) {
        this.random = random;
    }

    /**
     * Builds a router for each passthrough port.
     *
     * @param routes oldest first
     * @param random returns a random number below its argument
     */
    static Map<Integer, TlsPortRouter> of(
            ResolvedGateway gateway,
            List<ResolvedRoute> routes,
            GatewayReferenceResolver references,
            IntUnaryOperator random,
            ObjectIsolation<HasMetadata> isolation) {
        var ports = new HashMap<Integer, TlsPortRouter>();
        var rules = new HashMap<String, Map<String, ResolvedRoute>>();
        for (var listener : gateway.served()) {
            if (listener.isPassthrough()) {
                var byHost = new HashMap<String, ResolvedRoute>();
                rules.put(listener.listener().getName(), byHost);
                ports.computeIfAbsent(
                                listener.listener().getPort(), absent -> new TlsPortRouter(random))
                        .listeners
                        .put(listener.host(), byHost);
            }
        }
        // An invalid listener keeps its hostname, which must not fall to a broader listener.
        for (var listener : gateway.listeners()) {
            var port = ports.get(listener.listener().getPort());
            if (port != null) {
                port.listeners.putIfAbsent(listener.host(), Map.of());
            }
        }
        for (var route : routes) {
            if (route.route().kind() == RouteKind.TLS) {
                isolation.run(
                        route.route().object(),
                        () -> {
                            for (var hosts :
                                    GatewayPortRouter.attachedListeners(
                                            route.route(), gateway, references)) {
                                var byHost = rules.get(hosts.listener().listener().getName());
                                if (byHost != null) {
                                    hosts.names().forEach(name -> byHost.putIfAbsent(name, route));
                                }
                            }
                        });
            }
        }
        return ports;
    }

    @Override
    public @Nullable ServiceBackend route(String serverName) {
        var names = HostnameMatcher.patternsMatching(serverName);
        var rules = first(listeners, names);
        var route = rules == null ? null : first(rules, names);
        var backend =
                route == null || route.rules().isEmpty()
                        ? null
                        : route.rules().getFirst().chooseBackend(random);
        return backend == null || backend.problem() != null
                ? null
                : new ServiceBackend(backend.service(), null, backend.port());
    }

    private static <T> @Nullable T first(Map<String, T> byHost, List<String> names) {
        return names.stream().map(byHost::get).filter(Objects::nonNull).findFirst().orElse(null);
    }
}
