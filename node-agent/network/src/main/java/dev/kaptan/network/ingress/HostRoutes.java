package dev.kaptan.network.ingress;

import dev.kaptan.network.http.PathRule;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.ingress.IngressClasses;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The routes for one host name of Ingress rules.
 *
 * @param paths in the order in which they are tried
 * @param otherwise the default backend
 * @param cost the sum of the paths' {@link IngressPath#cost}
 * @param appRoot where requests for the root go, or null
 * @param passthrough the route that gets the host's TLS connections unread, or null
 */
record HostRoutes(
        List<IngressRoute> paths,
        @Nullable IngressRoute otherwise,
        long cost,
        @Nullable NginxTemplate appRoot,
        @Nullable IngressRoute passthrough) {

    /**
     * What one Ingress says about a host.
     *
     * @param paths empty if the Ingress contributes only its default backend
     */
    record Rule(Ingress ingress, IngressOptions options, List<HTTPIngressPath> paths) {

        String namespace() {
            return ingress.getMetadata().getNamespace();
        }

        boolean isRegex(HTTPIngressPath path) {
            return options.regex() || options.rewriteOf(sourceOf(path)) != null;
        }
    }

    /**
     * Builds the routes. As in ingress-nginx, one regular expression makes all paths of the host
     * regular expressions, but never those of another namespace.
     *
     * @param all oldest Ingress first
     * @param owner the namespace that owns the host, or null for rules without a host
     */
    static HostRoutes of(
            List<Rule> all,
            @Nullable String owner,
            IngressProblems problems,
            ObjectIsolation<HasMetadata> isolation) {
        var rules = all.stream().filter(rule -> rule.options().canary() == null).toList();
        var canaries = new Canaries(all, owner != null);
        var regex = namespaces(rules, rule -> rule.paths().stream().anyMatch(rule::isRegex));
        var closed =
                namespaces(
                        rules,
                        rule -> rule.options().refusal() == IngressOptions.Refusal.WHOLE_HOSTS);
        var paths = new ArrayList<IngressRoute>();
        IngressRoute otherwise = null;
        for (var rule : rules) {
            boolean refused =
                    (owner == null ? closed.contains(rule.namespace()) : !closed.isEmpty())
                            || rule.options().refusal() != IngressOptions.Refusal.NONE;
            for (var each : rule.paths()) {
                var backend = target(rule.namespace(), each.getBackend());
                if (backend != null) {
                    IngressPath path =
                            Objects.requireNonNullElseGet(
                                    isolation.call(
                                            rule.ingress(),
                                            () ->
                                                    regex.contains(rule.namespace())
                                                            ? regexPath(rule, each, problems)
                                                            : plainPath(rule, each)),
                                    () ->
                                            IngressPath.Invalid.of(
                                                    sourceOf(each),
                                                    rule.options().restrictsAccess()));
                    paths.add(
                            new IngressRoute(
                                    sourceOf(each),
                                    path,
                                    backend,
                                    rule.options(),
                                    refused || path instanceof IngressPath.Invalid,
                                    canaries.take(rule, each, path)));
                }
            }
            otherwise = otherwise == null ? defaultRoute(rule, refused, canaries) : otherwise;
        }
        canaries.reportUnused(problems);
        // The sort is stable, so the oldest Ingress stays first among equal paths.
        paths.sort(Comparator.comparingInt(each -> -each.path().precedence()));
        return new HostRoutes(
                List.copyOf(paths),
                otherwise,
                paths.stream().mapToLong(each -> each.path().cost()).sum(),
                rules.stream()
                        .flatMap(rule -> Stream.ofNullable(rule.options().redirects().appRoot()))
                        .findFirst()
                        .orElse(null),
                passthrough(
                        rules,
                        Stream.concat(paths.stream(), Stream.ofNullable(otherwise))
                                .filter(each ->
                                        Objects.equals(owner, each.backend().service().namespace()))
                                .toList(),
                        problems));
    }

    /**
     * Returns the route for the host's TLS connections, unless they would evade a restriction.
     *
     * @param owned the routes of the namespace that owns the host
     */
    private static @Nullable IngressRoute passthrough(
            List<Rule> rules, List<IngressRoute> owned, IngressProblems problems) {
        var root =
                owned.stream()
                        .filter(each -> each.options().passthrough() && each.source().equals("/"))
                        .findFirst()
                        .orElse(null);
        boolean usable =
                root != null
                        && owned.stream()
                                .noneMatch(each ->
                                        each.refused()
                                                || each.options().restrictsRequests()
                                                || !(each.options().sources().isOpen()
                                                        || each.options()
                                                                .sources()
                                                                .equals(root.options().sources())));
        for (var rule : rules) {
            if (!usable && rule.options().passthrough() && !rule.paths().isEmpty()) {
                problems.report(
                        rule.ingress(),
                        IngressProblems.BAD_ANNOTATION,
                        NginxAnnotations.PREFIX
                                + "ssl-passthrough is ignored: "
                                + (root == null
                                        ? "it needs the path / of a host that this namespace owns"
                                        : "the host has restrictions that need the proxy to"
                                                + " terminate TLS"));
            }
        }
        return usable ? root : null;
    }

    private static Set<String> namespaces(List<Rule> rules, Predicate<Rule> condition) {
        return rules.stream().filter(condition).map(Rule::namespace).collect(Collectors.toSet());
    }

    static String sourceOf(HTTPIngressPath path) {
        return path.getPath() == null || path.getPath().isEmpty() ? "/" : path.getPath();
    }

    private static IngressPath plainPath(Rule rule, HTTPIngressPath path) {
        var source = sourceOf(path);
        return "ImplementationSpecific".equals(path.getPathType())
                        && IngressClasses.isNginx(rule.ingress())
                        && !source.equals("/")
                ? new IngressPath.TextPrefix(NginxUri.bytesOf(source))
                : new IngressPath.Standard(
                        new PathRule(source, "Exact".equals(path.getPathType())));
    }

    private static IngressPath regexPath(
            Rule rule, HTTPIngressPath path, IngressProblems problems) {
        var source = sourceOf(path);
        try {
            return IngressPath.Regex.of(source);
        } catch (IllegalArgumentException e) {
            if (!rule.isRegex(path)) {
                return plainPath(rule, path);
            }
            problems.report(
                    rule.ingress(),
                    IngressProblems.BAD_PATH,
                    "the path %s is not a valid regular expression in RE2 syntax: %s; its requests get status 503"
                            .formatted(source, e.getMessage()));
            return IngressPath.Invalid.of(source, rule.options().restrictsAccess());
        }
    }

    private static @Nullable IngressRoute defaultRoute(
            Rule rule, boolean refused, Canaries canaries) {
        var backend = target(rule.namespace(), rule.ingress().getSpec().getDefaultBackend());
        return backend == null
                ? null
                : new IngressRoute(
                        "/",
                        new IngressPath.TextPrefix(""),
                        backend,
                        rule.options(),
                        refused,
                        canaries.ofDefaultBackend(rule));
    }

    /** Converts an Ingress backend. Returns null unless it refers to a Service port. */
    static @Nullable ServiceBackend target(String namespace, @Nullable IngressBackend backend) {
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
}
