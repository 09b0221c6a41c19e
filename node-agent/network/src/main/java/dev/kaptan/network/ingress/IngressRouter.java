package dev.kaptan.network.ingress;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.http.PathRule;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;

import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Which backend gets a request, by the rules of the Ingress API: the most specific host first, then the longest path, and an exact one before a prefix. Of equal rules the oldest Ingress has its way. A host is served only by the namespace that {@linkplain IngressHostOwnership owns} it. Immutable.
 */
final class IngressRouter {

    static final IngressRouter NONE = new IngressRouter(Map.of(), Map.of());

    /** Stands for every host. */
    static final String ANY = "";

    private record PathRoute(PathRule rule, ServiceBackend target) {

        static final Comparator<PathRoute> ORDER =
                Comparator.<PathRoute>comparingInt(each -> -each.rule.path().length())
                        .thenComparing(each -> !each.rule.exact());

        static PathRoute of(HTTPIngressPath path, ServiceBackend target) {
            return new PathRoute(
                    new PathRule(
                            requireNonNullElse(path.getPath(), "/"),
                            "Exact".equals(path.getPathType())),
                    target);
        }
    }

    private final Map<String, List<PathRoute>> paths;
    private final Map<String, ServiceBackend> defaults;

    private IngressRouter(Map<String, List<PathRoute>> paths, Map<String, ServiceBackend> defaults) {
        this.paths = paths;
        this.defaults = defaults;
    }

    static IngressRouter of(IngressHostOwnership owners) {
        var paths = new HashMap<String, List<PathRoute>>();
        var defaults = new HashMap<String, ServiceBackend>();
        owners.ingresses().forEach(ingress -> add(ingress, owners, paths, defaults));
        paths.values().forEach(each -> each.sort(PathRoute.ORDER)); // a stable sort: the oldest first
        return new IngressRouter(paths, defaults);
    }

    private static void add(
            Ingress ingress,
            IngressHostOwnership owners,
            Map<String, List<PathRoute>> paths,
            Map<String, ServiceBackend> defaults) {
        var namespace = ingress.getMetadata().getNamespace();
        var otherwise = target(namespace, ingress.getSpec().getDefaultBackend());
        if (otherwise != null) {
            defaults.putIfAbsent(ANY, otherwise);
        }
        for (var rule : ingress.getSpec().getRules()) {
            var host = IngressHostOwnership.normalized(rule.getHost());
            if (!owners.allows(ingress, host)) {
                continue;
            }
            if (otherwise != null) {
                defaults.putIfAbsent(host, otherwise);
            }
            if (rule.getHttp() != null) {
                for (var path : rule.getHttp().getPaths()) {
                    var target = target(namespace, path.getBackend());
                    if (target != null) {
                        paths.computeIfAbsent(host, absent -> new ArrayList<>())
                                .add(PathRoute.of(path, target));
                    }
                }
            }
        }
    }

    RoutingDecision find(Request request) {
        var target = find(Request.getServerName(request), request.getHttpURI().getPath());
        return target == null
                ? new RoutingDecision.Reject(
                        HttpStatus.NOT_FOUND_404, "no Ingress has a rule for this host and path")
                : RoutingDecision.to(target);
    }

    /**
     * @param host without a port
     * @param path as the client wrote it
     * @return null if no rule matches, and there is no default
     */
    @Nullable ServiceBackend find(String host, String path) {
        var hosts = hosts(host.toLowerCase(Locale.ROOT));
        ServiceBackend fallback = null;
        for (var name : hosts) {
            for (var each : paths.getOrDefault(name, List.of())) {
                if (each.rule().matches(path) && mayPrecede(each.target(), fallback)) {
                    return each.target();
                }
            }
            fallback = fallback == null ? defaults.get(name) : fallback;
        }
        return fallback;
    }

    /** A less specific host of another namespace takes nothing from a host's default backend. */
    private static boolean mayPrecede(ServiceBackend target, @Nullable ServiceBackend fallback) {
        return fallback == null
                || Objects.equals(fallback.service().namespace(), target.service().namespace());
    }

    /** Null for backends that are no Service: there is nothing here that could serve them. */
    private static @Nullable ServiceBackend target(String namespace, @Nullable IngressBackend backend) {
        var service = backend == null ? null : backend.getService();
        if (service == null || service.getPort() == null) {
            return null;
        }
        var port = service.getPort();
        return new ServiceBackend(
                new ObjectKey(namespace, service.getName()),
                port.getNumber() == null ? port.getName() : null,
                port.getNumber() == null ? 0 : port.getNumber());
    }

    /** The names by which rules may mean a host; a wildcard stands for one label. */
    static List<String> hosts(String host) {
        int dot = host.indexOf('.');
        return dot > 0 ? List.of(host, "*" + host.substring(dot), ANY) : List.of(host, ANY);
    }
}
