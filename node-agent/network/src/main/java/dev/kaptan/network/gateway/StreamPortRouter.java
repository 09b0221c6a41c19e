package dev.kaptan.network.gateway;

import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.network.http.StreamRouter;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.HostnameMatcher;
import dev.kaptan.routing.gateway.ResolvedBackend;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.routing.gateway.ResolvedRouteRule;
import dev.kaptan.routing.gateway.RouteKind;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;

/**
 * Routes the streams on one TLS, TCP or UDP port of a Gateway, by their server name if they have
 * one. Only the listener with the most specific hostname handles a connection. Within it, the most
 * specific route hostname wins, then the route that claimed it first.
 */
final class StreamPortRouter implements StreamRouter {

    /** The routes by listener hostname and then by route hostname. */
    private final Map<String, Map<String, ResolvedRoute>> listeners = new HashMap<>();

    private final IntUnaryOperator random;

    private StreamPortRouter(IntUnaryOperator random) {
        this.random = random;
    }

    /**
     * Builds a router for each port whose listeners take a kind of route.
     *
     * @param routes oldest first
     * @param random returns a random number below its argument
     */
    static Map<Integer, StreamPortRouter> of(
            RouteKind kind,
            ResolvedGateway gateway,
            List<ResolvedRoute> routes,
            GatewayReferenceResolver references,
            IntUnaryOperator random,
            ObjectIsolation<HasMetadata> isolation) {
        var ports = new HashMap<Integer, StreamPortRouter>();
        var rules = new HashMap<String, Map<String, ResolvedRoute>>();
        for (var listener : gateway.served()) {
            if (listener.streamKind() == kind) {
                var byHost = new HashMap<String, ResolvedRoute>();
                rules.put(listener.id(), byHost);
                ports.computeIfAbsent(
                                listener.listener().getPort(),
                                absent -> new StreamPortRouter(random))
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
        var claims = new ArrayList<Claim>();
        for (var route : routes) {
            if (route.route().kind() == kind) {
                isolation.run(
                        route.route().object(),
                        () -> claims.addAll(claimsOf(route, gateway, references)));
            }
        }
        claims.sort(Comparator.comparing(Claim::since));
        for (var claim : claims) {
            var byHost = rules.get(claim.listener());
            if (byHost != null) {
                byHost.putIfAbsent(claim.hostname(), claim.route());
            }
        }
        return ports;
    }

    private record Claim(String listener, String hostname, String since, ResolvedRoute route) {}

    private static List<Claim> claimsOf(
            ResolvedRoute route, ResolvedGateway gateway, GatewayReferenceResolver references) {
        var claims = new ArrayList<Claim>();
        for (var attached :
                GatewayPortRouter.attachedListeners(route.route(), gateway, references)) {
            var listener = attached.listener();
            route.route()
                    .claimsOn(listener)
                    .forEach((name, since) ->
                            claims.add(new Claim(listener.id(), name, since, route)));
        }
        return claims;
    }

    @Override
    public @Nullable ServiceBackend route(String serverName, InetAddress client) {
        var rule = ruleFor(serverName);
        return rule == null ? null : target(rule.chooseBackend(random));
    }

    @Override
    public boolean keeps(ServiceBackend backend) {
        var rule = ruleFor("");
        return rule != null
                && rule.backends().stream()
                        .anyMatch(each -> each.weight() > 0 && backend.equals(target(each)));
    }

    private @Nullable ResolvedRouteRule ruleFor(String serverName) {
        var names = HostnameMatcher.patternsMatching(serverName);
        var routes = first(listeners, names);
        var route = routes == null ? null : first(routes, names);
        return route == null || route.rules().isEmpty() ? null : route.rules().getFirst();
    }

    private static @Nullable ServiceBackend target(@Nullable ResolvedBackend backend) {
        var port = backend == null ? null : backend.servicePort();
        return backend == null || port == null
                ? null
                : new ServiceBackend(
                        backend.service(),
                        null,
                        backend.port(),
                        "UDP".equals(port.getProtocol()),
                        null);
    }

    private static <T> @Nullable T first(Map<String, T> byHost, List<String> names) {
        return names.stream().map(byHost::get).filter(Objects::nonNull).findFirst().orElse(null);
    }
}
