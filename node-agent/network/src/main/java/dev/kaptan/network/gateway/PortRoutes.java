package dev.kaptan.network.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.gateway.Attachment;
import dev.kaptan.client.gateway.GatewayPlan;
import dev.kaptan.client.gateway.Hostnames;
import dev.kaptan.client.gateway.References;
import dev.kaptan.client.gateway.RoutePlan;
import dev.kaptan.network.http.Destination;
import dev.kaptan.network.http.Router;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;

import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * The routes of one port of a Gateway. A request belongs to the listener with the most specific
 * host, and to no other; there the most specific host of a route comes first, then the most
 * specific match.
 */
final class PortRoutes implements Router {

    /** The oldest first: it has its way where rules are equal. */
    static final Comparator<RoutePlan> BY_AGE =
            Comparator.<RoutePlan, String>comparing(each ->
                            String.valueOf(each.route().getMetadata().getCreationTimestamp()))
                    .thenComparing(each -> ObjectKey.of(each.route()).toString());

    private record Way(RequestMatch match, RuleAction action) {}

    /** By the host of the listener, then by that of the route. */
    private final Map<String, Map<String, List<Way>>> listeners = new HashMap<>();

    private PortRoutes() {}

    /**
     * @param routes in the order of {@link #BY_AGE}
     * @param random chooses a number below another
     * @return by port
     */
    static Map<Integer, PortRoutes> of(
            GatewayPlan gateway,
            List<RoutePlan> routes,
            References references,
            IntUnaryOperator random) {
        var ports = new HashMap<Integer, PortRoutes>();
        for (var listener : gateway.served()) {
            ports.computeIfAbsent(listener.listener().getPort(), absent -> new PortRoutes())
                    .listeners
                    .put(listener.host(), new HashMap<>());
        }
        for (var route : routes) {
            var taken = taken(route.route(), gateway, references);
            if (!taken.isEmpty()) {
                add(route, taken, ports, random);
            }
        }
        ports.values().forEach(PortRoutes::sort);
        return ports;
    }

    /**
     * The listeners that take a route, each once: 32 references to the same 64 listeners would
     * otherwise multiply the rules of one route until they fill the memory.
     */
    static List<Attachment.Hosts> taken(
            HTTPRoute route, GatewayPlan gateway, References references) {
        var key = ObjectKey.of(gateway.gateway());
        return route.getSpec().getParentRefs().stream()
                .filter(each -> key.equals(Attachment.gatewayOf(route, each)))
                .map(each -> Attachment.of(route, each, gateway, references))
                .flatMap(each ->
                        each instanceof Attachment.Attached(var listeners)
                                ? listeners.stream()
                                : Stream.empty())
                .filter(hosts -> hosts.listener().served())
                .distinct()
                .toList();
    }

    private static void add(
            RoutePlan route,
            List<Attachment.Hosts> taken,
            Map<Integer, PortRoutes> ports,
            IntUnaryOperator random) {
        for (var rule : route.rules()) {
            var matches =
                    rule.rule().getMatches().stream()
                            .map(RequestMatch::of)
                            .filter(Objects::nonNull)
                            .toList();
            for (var hosts : taken) {
                int number = hosts.listener().listener().getPort();
                var port = ports.get(number);
                var names = port == null ? null : port.listeners.get(hosts.listener().host());
                if (names != null) {
                    var action = new RuleAction(rule, number, random);
                    var ways = matches.stream().map(match -> new Way(match, action)).toList();
                    hosts.names()
                            .forEach(name ->
                                    names.computeIfAbsent(name, absent -> new ArrayList<>())
                                            .addAll(ways));
                }
            }
        }
    }

    /** A stable sort: the order of routes and rules decides between equal matches. */
    private void sort() {
        listeners
                .values()
                .forEach(names ->
                        names.values()
                                .forEach(ways ->
                                        ways.sort(
                                                Comparator.comparing(
                                                        Way::match, RequestMatch.ORDER))));
    }

    @Override
    public Destination find(Request request) {
        var names = Hostnames.namesOf(Request.getServerName(request).toLowerCase(Locale.ROOT));
        for (var listener : names) {
            var routes = listeners.get(listener);
            if (routes != null) {
                return find(request, names, routes);
            }
        }
        return new Destination.Refusal(
                HttpStatus.NOT_FOUND_404, "the Gateway has no listener for this host");
    }

    private static Destination find(
            Request request, List<String> names, Map<String, List<Way>> routes) {
        for (var name : names) {
            for (var way : routes.getOrDefault(name, List.of())) {
                if (way.match().matches(request)) {
                    return way.action().apply(request, way.match().path());
                }
            }
        }
        return new Destination.Refusal(
                HttpStatus.NOT_FOUND_404, "no HTTPRoute has a rule for this request");
    }
}
