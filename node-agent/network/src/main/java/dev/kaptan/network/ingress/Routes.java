package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.http.Destination;
import dev.kaptan.network.http.PathRule;
import dev.kaptan.network.http.Target;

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
 * Which backend gets a request, by the rules of the Ingress API: the most specific host first, then
 * the longest path, and an exact one before a prefix. Of equal rules the oldest Ingress has its
 * way. A host is served only by the namespace that {@linkplain HostOwners owns} it. Immutable.
 */
final class Routes {

    static final Routes NONE = new Routes(Map.of(), Map.of());

    /** Stands for every host. */
    static final String ANY = "";

    private record Path(PathRule rule, Target target) {

        static final Comparator<Path> ORDER =
                Comparator.<Path>comparingInt(each -> -each.rule.path().length())
                        .thenComparing(each -> !each.rule.exact());

        static Path of(HTTPIngressPath path, Target target) {
            return new Path(
                    new PathRule(
                            requireNonNullElse(path.getPath(), "/"),
                            "Exact".equals(path.getPathType())),
                    target);
        }
    }

    private final Map<String, List<Path>> paths;
    private final Map<String, Target> defaults;

    private Routes(Map<String, List<Path>> paths, Map<String, Target> defaults) {
        this.paths = paths;
        this.defaults = defaults;
    }

    static Routes of(HostOwners owners) {
        var paths = new HashMap<String, List<Path>>();
        var defaults = new HashMap<String, Target>();
        owners.ingresses().forEach(ingress -> add(ingress, owners, paths, defaults));
        paths.values().forEach(each -> each.sort(Path.ORDER)); // a stable sort: the oldest first
        return new Routes(paths, defaults);
    }

    private static void add(
            Ingress ingress,
            HostOwners owners,
            Map<String, List<Path>> paths,
            Map<String, Target> defaults) {
        var namespace = ingress.getMetadata().getNamespace();
        var otherwise = target(namespace, ingress.getSpec().getDefaultBackend());
        if (otherwise != null) {
            defaults.putIfAbsent(ANY, otherwise);
        }
        for (var rule : ingress.getSpec().getRules()) {
            var host = HostOwners.normalized(rule.getHost());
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
                                .add(Path.of(path, target));
                    }
                }
            }
        }
    }

    Destination find(Request request) {
        var target = find(Request.getServerName(request), request.getHttpURI().getPath());
        return target == null
                ? new Destination.Refusal(
                        HttpStatus.NOT_FOUND_404, "no Ingress has a rule for this host and path")
                : Destination.to(target);
    }

    /**
     * @param host without a port
     * @param path as the client wrote it
     * @return null if no rule matches, and there is no default
     */
    @Nullable Target find(String host, String path) {
        var hosts = hosts(host.toLowerCase(Locale.ROOT));
        Target fallback = null;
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
    private static boolean mayPrecede(Target target, @Nullable Target fallback) {
        return fallback == null
                || Objects.equals(fallback.service().namespace(), target.service().namespace());
    }

    /** Null for backends that are no Service: there is nothing here that could serve them. */
    private static @Nullable Target target(String namespace, @Nullable IngressBackend backend) {
        var service = backend == null ? null : backend.getService();
        if (service == null || service.getPort() == null) {
            return null;
        }
        var port = service.getPort();
        return new Target(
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
