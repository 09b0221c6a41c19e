package dev.kaptan.network.gateway;

import dev.kaptan.network.http.HttpRouter;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.routing.gateway.BackendTlsPolicies;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.GatewayRoute;
import dev.kaptan.routing.gateway.HostnameMatcher;
import dev.kaptan.routing.gateway.ListenerOwner;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.routing.gateway.RouteAttachment;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.eclipse.jetty.http.HttpStatus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Routes the requests on one port of a Gateway. Only the listener with the most specific hostname
 * handles a request. Within it, the most specific route hostname wins, then the most specific
 * match. A request falls back to a broader route hostname only within the namespaces that have a
 * route for the most specific one.
 */
final class GatewayPortRouter implements HttpRouter {

    private record MatchAction(String namespace, RequestMatch match, HttpRouteRuleAction action) {}

    /** The routes for one route hostname. */
    private record HostnameRoutes(Set<String> namespaces, List<MatchAction> matches) {
        HostnameRoutes() {
            this(new HashSet<>(), new ArrayList<>());
        }
    }

    /** The routes by listener hostname and then by route hostname. */
    private final Map<String, Map<String, HostnameRoutes>> listeners = new HashMap<>();

    private GatewayPortRouter() {}

    /**
     * Builds a router for each HTTP or HTTPS port.
     *
     * @param routes oldest first, because the oldest wins when rules are equally specific
     * @param random returns a random number below its argument
     * @return the routers by port
     */
    static Map<Integer, GatewayPortRouter> of(
            ResolvedGateway gateway,
            List<ResolvedRoute> routes,
            GatewayReferenceResolver references,
            BackendTlsPolicies policies,
            IntUnaryOperator random,
            ObjectIsolation<HasMetadata> isolation) {
        var ports = new HashMap<Integer, GatewayPortRouter>();
        for (var listener : gateway.served()) {
            if (listener.streamKind() != null) {
                continue;
            }
            ports.computeIfAbsent(listener.listener().getPort(), absent -> new GatewayPortRouter())
                    .listeners
                    .put(listener.host(), new HashMap<>());
        }
        // An invalid listener keeps its hostname, which must not fall to a broader listener.
        for (var listener : gateway.listeners()) {
            var port = ports.get(listener.listener().getPort());
            if (port != null) {
                port.listeners.putIfAbsent(listener.host(), new HashMap<>());
            }
        }
        for (var route : routes) {
            isolation.run(
                    route.route().object(),
                    () -> {
                        var taken = attachedListeners(route.route(), gateway, references);
                        if (!taken.isEmpty() && !route.route().kind().isStream()) {
                            add(route, taken, ports, policies, random);
                        }
                    });
        }
        ports.values().forEach(GatewayPortRouter::sort);
        return ports;
    }

    /**
     * Returns the listeners that a route attaches to, without duplicates. Repeated parentRefs would
     * otherwise multiply the route's rules and could exhaust memory.
     */
    static List<RouteAttachment.ListenerHostnames> attachedListeners(
            GatewayRoute route, ResolvedGateway gateway, GatewayReferenceResolver references) {

        return route.parentRefs().stream()
                .filter(each -> gateway.includes(ListenerOwner.of(route, each)))
                .map(each -> RouteAttachment.of(route, each, gateway, references))
                .flatMap(each ->
                        each instanceof RouteAttachment.Attached(var listeners)
                                ? listeners.stream()
                                : Stream.empty())
                .filter(hosts -> hosts.listener().isServed())
                .distinct()
                .toList();
    }

    private static void add(
            ResolvedRoute route,
            List<RouteAttachment.ListenerHostnames> taken,
            Map<Integer, GatewayPortRouter> ports,
            BackendTlsPolicies policies,
            IntUnaryOperator random) {
        var targets = new HashMap<Integer, List<HostnameRoutes>>();
        for (var hosts : taken) {
            int number = hosts.listener().listener().getPort();
            var port = ports.get(number);
            var names = port == null ? null : port.listeners.get(hosts.listener().host());
            if (names != null) {
                for (var name : hosts.names()) {
                    var routes = names.computeIfAbsent(name, _ -> new HostnameRoutes());
                    routes.namespaces().add(route.route().namespace());
                    targets.computeIfAbsent(number, _ -> new ArrayList<>()).add(routes);
                }
            }
        }
        // A route that fails here keeps its hostnames, and gets none of its rules.
        targets.forEach((number, all) -> {
            var matches = matchActions(route, number, policies, random);
            all.forEach(routes -> routes.matches().addAll(matches));
        });
    }

    private static List<MatchAction> matchActions(
            ResolvedRoute route, int port, BackendTlsPolicies policies, IntUnaryOperator random) {
        var all = new ArrayList<MatchAction>();
        for (var rule : route.rules()) {
            var action =
                    new HttpRouteRuleAction(route.route().kind(), rule, port, policies, random);
            rule.rule().getMatches().stream()
                    .map(RequestMatch::of)
                    .filter(Objects::nonNull)
                    .forEach(match ->
                            all.add(new MatchAction(route.route().namespace(), match, action)));
        }
        return all;
    }

    /** Sorts the matches by precedence. The sort is stable, so route and rule order breaks ties. */
    private void sort() {
        var order = Comparator.comparing(MatchAction::match, RequestMatch.ORDER);
        listeners
                .values()
                .forEach(names -> names.values().forEach(routes -> routes.matches().sort(order)));
    }

    @Override
    public RoutingDecision route(IncomingRequest request) {
        var names = HostnameMatcher.patternsMatching(request.host());
        for (var listener : names) {
            var routes = listeners.get(listener);
            if (routes != null) {
                return find(request, names, routes);
            }
        }
        return new RoutingDecision.Reject(
                HttpStatus.NOT_FOUND_404, "the Gateway has no listener for this host");
    }

    private static RoutingDecision find(
            IncomingRequest request, List<String> names, Map<String, HostnameRoutes> routes) {
        Set<String> owners = null;
        for (var name : names) {
            var found = routes.get(name);
            if (found == null) {
                continue;
            }
            owners = owners == null ? found.namespaces() : owners;
            for (var matchAction : found.matches()) {
                if (owners.contains(matchAction.namespace())
                        && matchAction.match().matches(request)) {
                    return matchAction.action().apply(request, matchAction.match().path());
                }
            }
        }
        return new RoutingDecision.Reject(
                HttpStatus.NOT_FOUND_404, "no route has a rule for this request");
    }
}
