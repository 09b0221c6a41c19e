package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Selects the route for a request by the Ingress API's rules: most specific host, then longest
 * path, then exact before prefix. The oldest Ingress wins between equal rules. Only the namespace
 * that {@linkplain IngressHostOwnership owns} a host can serve it, also with its wildcard rules,
 * hostless rules and default backends. Immutable.
 */
final class IngressRouter {

    static final IngressRouter NONE =
            new IngressRouter(IngressHostOwnership.of(List.of()), Map.of());

    /** The host of a rule that names none, which matches every request host. */
    static final String ANY = "";

    /** The most steps of regular expressions to run on a thread that serves other connections. */
    private static final long MAX_INLINE_STEPS = 100_000;

    /** nginx's limit on the request line. It bounds the time that a regular expression takes. */
    private static final int MAX_REGEX_INPUT = 8192;

    /**
     * The rules for a host.
     *
     * @param namespace null for the hostless rules of all namespaces
     */
    private record Scope(@Nullable String namespace, String host) {}

    private final IngressHostOwnership owners;
    private final Map<Scope, HostRoutes> routes;

    private IngressRouter(IngressHostOwnership owners, Map<Scope, HostRoutes> routes) {
        this.owners = owners;
        this.routes = routes;
    }

    /**
     * Builds the router.
     *
     * @param secrets looks up a Secret; throws {@link IllegalArgumentException} if it cannot
     */
    static IngressRouter of(
            IngressHostOwnership owners,
            Function<ObjectKey, Secret> secrets,
            IngressProblems problems,
            ObjectIsolation<HasMetadata> isolation) {
        var rules = new HashMap<Scope, List<HostRoutes.Rule>>();
        isolation.forEach(
                owners.ingresses(),
                ingress -> {
                    var options =
                            Objects.requireNonNullElse(
                                    isolation.call(
                                            ingress,
                                            () -> IngressOptions.of(ingress, secrets, problems)),
                                    IngressOptions.REFUSED);
                    pathsByHost(ingress)
                            .forEach((host, paths) -> {
                                if (!options.canary() && owners.allows(ingress, host)) {
                                    var rule = new HostRoutes.Rule(ingress, options, paths);
                                    scopes(rule.namespace(), host)
                                            .forEach(scope ->
                                                    rules.computeIfAbsent(
                                                                    scope, _ -> new ArrayList<>())
                                                            .add(rule));
                                }
                            });
                });
        var routes = new HashMap<Scope, HostRoutes>();
        rules.forEach((scope, each) ->
                routes.put(
                        scope,
                        HostRoutes.of(
                                each,
                                scope.namespace() == null ? (_, _, _) -> {} : problems,
                                isolation)));
        return new IngressRouter(owners, routes);
    }

    private static List<Scope> scopes(String namespace, String host) {
        var own = new Scope(namespace, host);
        return host.equals(ANY) ? List.of(own, new Scope(null, ANY)) : List.of(own);
    }

    private static Map<String, List<HTTPIngressPath>> pathsByHost(Ingress ingress) {
        var hosts = new HashMap<String, List<HTTPIngressPath>>();
        if (ingress.getSpec().getDefaultBackend() != null) {
            hosts.put(ANY, new ArrayList<>());
        }
        for (var rule : ingress.getSpec().getRules()) {
            hosts.computeIfAbsent(
                            IngressHostOwnership.normalized(rule.getHost()),
                            absent -> new ArrayList<>())
                    .addAll(rule.getHttp() == null ? List.of() : rule.getHttp().getPaths());
        }
        return hosts;
    }

    /**
     * Decides what happens to a request.
     *
     * @param hasCertificate whether a request host is listed under {@code spec.tls}
     */
    RoutingDecision route(IncomingRequest request, Predicate<String> hasCertificate) {
        var candidates = candidates(request.host());
        long steps = 0;
        for (var each : candidates) {
            steps += each.cost() * request.path().length();
        }
        if (steps <= MAX_INLINE_STEPS) {
            return decide(candidates, request, hasCertificate);
        }
        return new RoutingDecision.Deferred(() -> {
            var decision = decide(candidates, request, hasCertificate);
            return decision instanceof RoutingDecision.Deferred later
                    ? later.decision().get()
                    : decision;
        });
    }

    private List<HostRoutes> candidates(String host) {
        var owner = owners.namespaces().get(owners.ownedHostOf(host));
        var candidates = new ArrayList<HostRoutes>();
        for (var name : hosts(host)) {
            var found = routes.get(new Scope(owner, name));
            if (found != null) {
                candidates.add(found);
            }
        }
        return candidates;
    }

    private static RoutingDecision decide(
            List<HostRoutes> candidates,
            IncomingRequest request,
            Predicate<String> hasCertificate) {
        var path = request.path();
        if (path.length() > MAX_REGEX_INPUT
                && !candidates.isEmpty()
                && candidates.getFirst().cost() > 0) {
            return new RoutingDecision.Reject(
                    HttpResponseStatus.REQUEST_URI_TOO_LONG.code(), "the path is too long");
        }
        var route = find(candidates, path);
        // A Pod may decode /admin%2Fusers, so the restrictions on /admin must apply to it.
        var decoded =
                path.indexOf('%') < 0 ? null : find(candidates, path.replaceAll("%2[fF]", "/"));
        if (decoded != null && decoded.restrictsAccess()) {
            route = decoded;
        }
        return route == null
                ? new RoutingDecision.Reject(
                        HttpResponseStatus.NOT_FOUND.code(),
                        "no Ingress has a rule for this host and path")
                : route.decide(request, hasCertificate);
    }

    /** Returns null if no rule matches the raw path and there is no default backend. */
    private static @Nullable IngressRoute find(List<HostRoutes> candidates, String path) {
        IngressRoute fallback = null;
        for (var host : candidates) {
            for (var each : host.paths()) {
                if (each.path().matches(path)) {
                    return each;
                }
            }
            fallback = fallback == null ? host.otherwise() : fallback;
        }
        return fallback;
    }

    /**
     * Returns the Ingress rule hosts that can match a request host, most specific first. A wildcard
     * covers one DNS label.
     */
    static List<String> hosts(String host) {
        int dot = host.indexOf('.');
        return dot > 0 ? List.of(host, "*" + host.substring(dot), ANY) : List.of(host, ANY);
    }
}
