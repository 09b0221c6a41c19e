package dev.kaptan.api.engine.admission.address;

import dev.kaptan.api.engine.admission.address.HostClaim.Host;
import dev.kaptan.api.engine.admission.address.HostClaim.Kind;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the claims of routes and ListenerSets. TCPRoutes and UDPRoutes have none, because the first
 * one keeps its listener.
 *
 * @param stored returns the objects of a resource of the Gateway API
 */
record GatewayHostClaims(Function<String, List<JsonNode>> stored) {

    static final String GROUP = "gateway.networking.k8s.io";

    static final List<String> RESOURCES =
            List.of("httproutes", "grpcroutes", "tlsroutes", "listenersets");

    /** The paths of a rule's match, and the whole match. */
    private record Match(String path, String detail) {}

    /** Returns the claims also for parents that do not allow the object, because they may later. */
    Set<HostClaim> requested(JsonNode object) {
        return of(object, any -> true);
    }

    /** Returns the claims that serve traffic which another namespace could take. */
    Set<HostClaim> served(JsonNode object) {
        return isDefault(object) ? Set.of() : of(object, Allowance::holds);
    }

    /**
     * Whether a Gateway or a listener lets an object attach.
     *
     * @param from {@code All}, {@code Selector}, {@code Same} or {@code None}
     */
    private record Allowance(String from, JsonNode parent, JsonNode object) {

        /** A selector counts as a match, because the labels of a namespace can change. */
        boolean holds() {
            return from.equals("Same")
                    ? namespaceOf(parent).equals(namespaceOf(object))
                    : !from.equals("None");
        }
    }

    private Set<HostClaim> of(JsonNode object, Predicate<Allowance> allowed) {
        var claims = new HashSet<HostClaim>();
        var kind = Json.text(object, "kind");
        if (kind.equals("ListenerSet")) {
            var gateway = find("gateways", gatewayOf(object));
            var from =
                    Json.at(gateway, "spec", "allowedListeners", "namespaces", "from")
                            .asString("None");
            if (!allowed.test(new Allowance(from, gateway, object))) {
                return claims;
            }
            for (var listener : Json.objectsAt(object, "spec", "listeners")) {
                var host =
                        new Host(
                                gatewayOf(object), port(listener), Json.text(listener, "hostname"));
                claims.add(new HostClaim(host, Kind.LISTENER, HostClaim.UNBOUNDED, ""));
            }
            return claims;
        }
        var sharing = kind.equals("TLSRoute") ? Kind.EXCLUSIVE : Kind.SHARED;
        var matches = matches(object);
        Json.objectsAt(object, "spec", "parentRefs").stream()
                .flatMap(reference -> hosts(object, reference, allowed))
                .forEach(host ->
                        matches.forEach(match ->
                                claims.add(
                                        new HostClaim(
                                                host, sharing, match.path(), match.detail()))));
        return claims;
    }

    /** A route without a hostname or a backend, such as a redirect to HTTPS, is there for all. */
    private static boolean isDefault(JsonNode object) {
        var rules = Json.objectsAt(object, "spec", "rules");
        return !rules.isEmpty()
                && Json.at(object, "spec", "hostnames").isEmpty()
                && rules.stream().allMatch(rule -> rule.path("backendRefs").isEmpty());
    }

    /** A listener that does not exist may appear later, so the reference counts as it is. */
    private Stream<Host> hosts(JsonNode route, JsonNode reference, Predicate<Allowance> allowed) {
        var kind = reference.path("kind").asString("Gateway");
        if (!kind.equals("Gateway") && !kind.equals("ListenerSet")) {
            return Stream.empty();
        }
        var key = keyOf(route, reference);
        var parent = find(kind.equals("Gateway") ? "gateways" : "listenersets", key);
        var gateway = kind.equals("Gateway") || parent.isMissingNode() ? key : gatewayOf(parent);
        var names = Json.strings(Json.at(route, "spec", "hostnames"));
        var listeners =
                Json.objectsAt(parent, "spec", "listeners").stream()
                        .filter(listener -> selects(reference, listener) && serves(listener, route))
                        .toList();
        if (listeners.isEmpty()) {
            return narrowed(new Host(gateway, port(reference), HostClaim.ANY), names);
        }
        return listeners.stream()
                .filter(listener ->
                        allowed.test(
                                new Allowance(
                                        Json.at(listener, "allowedRoutes", "namespaces", "from")
                                                .asString("Same"),
                                        parent,
                                        route)))
                .flatMap(listener ->
                        narrowed(
                                new Host(gateway, port(listener), Json.text(listener, "hostname")),
                                names));
    }

    /** Returns the intersection of a listener's hostname and those of a route. */
    private static Stream<Host> narrowed(Host listener, List<String> names) {
        if (names.isEmpty()) {
            return Stream.of(listener);
        }
        return names.stream()
                .map(name -> new Host(listener.proxy(), listener.port(), name))
                .flatMap(host ->
                        listener.name().equals(HostClaim.ANY)
                                        || listener.isSame(host)
                                        || listener.covers(host)
                                ? Stream.of(host)
                                : Stream.of(listener).filter(host::covers));
    }

    private static boolean selects(JsonNode reference, JsonNode listener) {
        var name = Json.text(listener, "name");
        return reference.path("sectionName").asString(name).equals(name)
                && reference.path("port").asInt(port(listener)) == port(listener);
    }

    private static boolean serves(JsonNode listener, JsonNode route) {
        var protocol = Json.text(listener, "protocol");
        return Json.text(route, "kind").equals("TLSRoute")
                ? protocol.equals("TLS")
                : protocol.startsWith("HTTP");
    }

    /** A rule without matches, and a route without rules, match every request. */
    private static Set<Match> matches(JsonNode route) {
        var all =
                Json.objectsAt(route, "spec", "rules").stream()
                        .<JsonNode>flatMap(rule ->
                                rule.path("matches").isEmpty()
                                        ? Stream.of(MissingNode.getInstance())
                                        : rule.path("matches").valueStream())
                        .map(match -> new Match(pathOf(match), match.toString()))
                        .collect(Collectors.toSet());
        return all.isEmpty() ? Set.of(new Match("", "")) : all;
    }

    /** The path of a gRPC call is {@code /SERVICE/METHOD}. */
    private static String pathOf(JsonNode match) {
        var method = match.path("method");
        var selector = method.isObject() ? method : match.path("path");
        if (Json.text(selector, "type").equals("RegularExpression")) {
            return HostClaim.UNBOUNDED;
        }
        if (!method.isObject()) {
            return Json.text(selector, "value");
        }
        return method.has("service")
                ? "/"
                        + Json.text(method, "service").replace('.', '-')
                        + "/"
                        + Json.text(method, "method")
                : HostClaim.UNBOUNDED;
    }

    private JsonNode find(String resource, String key) {
        return stored.apply(resource).stream()
                .filter(each -> keyOf(each, each.path("metadata")).equals(key))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static String gatewayOf(JsonNode listenerSet) {
        return keyOf(listenerSet, Json.at(listenerSet, "spec", "parentRef"));
    }

    private static String keyOf(JsonNode object, JsonNode reference) {
        return reference.path("namespace").asString(namespaceOf(object))
                + "/"
                + Json.text(reference, "name");
    }

    private static String namespaceOf(JsonNode object) {
        return Json.text(object, "metadata", "namespace");
    }

    private static int port(JsonNode listenerOrReference) {
        return listenerOrReference.path("port").asInt(0);
    }
}
