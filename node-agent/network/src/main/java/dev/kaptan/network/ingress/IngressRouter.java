package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.network.http.StreamRouter;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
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
 * hostless rules and default backends. Its guests add only their rules for that very host.
 * Immutable.
 */
final class IngressRouter {

    static final IngressRouter NONE =
            new IngressRouter(
                    IngressHostOwnership.of(List.of()),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    TrafficState.of(_ -> false));

    /** The host of a rule that names none, which matches every request host. */
    static final String ANY = "";

    private static final RoutingDecision NOT_FOUND =
            new RoutingDecision.Reject(
                    HttpResponseStatus.NOT_FOUND.code(),
                    "no Ingress has a rule for this host and path");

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

    private final Map<String, String> aliases;
    private final Map<ObjectKey, ServiceBackend> authBackends;
    private final TrafficState state;
    private final boolean hasPassthrough;

    /**
     * @param aliases the hosts by the names that redirect to them
     */
    private IngressRouter(
            IngressHostOwnership owners,
            Map<Scope, HostRoutes> routes,
            Map<String, String> aliases,
            Map<ObjectKey, ServiceBackend> authBackends,
            TrafficState state) {
        this.aliases = aliases;
        this.authBackends = authBackends;
        this.state = state;
        this.hasPassthrough = routes.values().stream().anyMatch(each -> each.passthrough() != null);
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
            TrafficState state,
            IngressProblems problems,
            ObjectIsolation<HasMetadata> isolation) {
        var rules = new HashMap<Scope, List<HostRoutes.Rule>>();
        var authBackends = new HashMap<ObjectKey, ServiceBackend>();
        isolation.forEach(
                owners.ingresses(),
                ingress -> {
                    var options =
                            Objects.requireNonNullElse(
                                    isolation.call(
                                            ingress,
                                            () ->
                                                    IngressOptions.of(
                                                            ingress, owners, secrets, problems)),
                                    IngressOptions.REFUSED);
                    var auth = options.externalAuth();
                    if (auth != null && auth.url().backend() != null) {
                        authBackends.put(ObjectKey.of(ingress), auth.url().backend());
                    }
                    pathsByHost(ingress)
                            .forEach((host, paths) -> {
                                if (owners.allows(ingress, host)) {
                                    var rule = new HostRoutes.Rule(ingress, options, paths);
                                    scopes(
                                                    owners.namespaces()
                                                            .getOrDefault(host, rule.namespace()),
                                                    host)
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
                                scope.host().equals(ANY) ? null : scope.namespace(),
                                scope.namespace() == null ? (_, _, _) -> {} : problems,
                                isolation)));
        return new IngressRouter(owners, routes, aliases(owners, rules), authBackends, state);
    }

    /** An alias yields to rules for its name, and to another namespace that owns it. */
    private static Map<String, String> aliases(
            IngressHostOwnership owners, Map<Scope, List<HostRoutes.Rule>> rules) {
        var aliases = new HashMap<String, String>();
        rules.forEach((scope, all) -> {
            var host = scope.host();
            var alias = Redirects.aliasOf(host);
            var owner = owners.namespaces().get(owners.ownedHostOf(alias));
            if (!host.equals(ANY)
                    && !host.startsWith("*")
                    && !rules.containsKey(new Scope(owner, alias))
                    && all.stream()
                            .anyMatch(rule ->
                                    rule.options().redirects().fromToWww()
                                            && (owner == null || owner.equals(rule.namespace())))) {
                aliases.put(alias, host);
            }
        });
        return aliases;
    }

    TrafficState state() {
        return state;
    }

    /** Returns the Service or external server of an Ingress's {@code auth-url}, or null. */
    @Nullable ServiceBackend authBackendOf(Ingress ingress) {
        return authBackends.get(ObjectKey.of(ingress));
    }

    /** Returns the router for {@code ssl-passthrough}, or null if no host has it. */
    @Nullable StreamRouter passthrough() {
        return hasPassthrough ? this::passthrough : null;
    }

    /** A client that is not allowed gets no backend, and then status 403 from the proxy. */
    private @Nullable ServiceBackend passthrough(String serverName, InetAddress client) {
        var candidates = candidates(serverName);
        var route = candidates.isEmpty() ? null : candidates.getFirst().passthrough();
        return route != null && route.options().sources().allows(client) ? route.backend() : null;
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
        var host = aliases.get(request.host());
        if (host != null) {
            return Redirects.fromAlias(request, host);
        }
        var candidates = candidates(request.host());
        var appRoot = candidates.isEmpty() ? null : candidates.getFirst().appRoot();
        if (appRoot != null && NginxUri.decode(request.path()).equals("/")) {
            return Redirects.to(
                    HttpResponseStatus.FOUND.code(),
                    appRoot.expand(NginxVariables.of(request, null)));
        }
        return resolve(
                candidates,
                request,
                route -> route == null ? NOT_FOUND : route.decide(request, hasCertificate, this));
    }

    /** Decides by the route of a request, which is null if there is none. */
    RoutingDecision resolve(
            IncomingRequest request, Function<@Nullable IngressRoute, RoutingDecision> then) {
        return resolve(candidates(request.host()), request, then);
    }

    private static RoutingDecision resolve(
            List<HostRoutes> candidates,
            IncomingRequest request,
            Function<@Nullable IngressRoute, RoutingDecision> then) {
        long steps = 0;
        for (var each : candidates) {
            steps += each.cost() * request.path().length();
        }
        if (steps <= MAX_INLINE_STEPS) {
            return decide(candidates, request, then);
        }
        return new RoutingDecision.Deferred(() -> decide(candidates, request, then));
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
            Function<@Nullable IngressRoute, RoutingDecision> then) {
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
        return then.apply(route);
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
