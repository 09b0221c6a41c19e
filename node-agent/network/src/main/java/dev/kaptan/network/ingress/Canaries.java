package dev.kaptan.network.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Pairs the paths of a host's canary Ingresses with the equal paths of the others. Not thread-safe.
 */
final class Canaries {
    /**
     * @param namespace null if a canary may be in another namespace than its main Ingress
     */
    private record Key(@Nullable String namespace, String path, @Nullable String type) {}

    private record Entry(HostRoutes.Rule rule, HTTPIngressPath path) {}

    private final List<HostRoutes.Rule> rules;
    private final boolean acrossNamespaces;
    private final Map<Key, Queue<Entry>> unused = new LinkedHashMap<>();

    /**
     * @param all the rules of the host, oldest first
     */
    Canaries(List<HostRoutes.Rule> all, boolean acrossNamespaces) {
        this.rules = all.stream().filter(rule -> rule.options().canary() != null).toList();
        this.acrossNamespaces = acrossNamespaces;
        for (var rule : rules) {
            rule.paths()
                    .forEach(path ->
                            unused.computeIfAbsent(key(rule, path), _ -> new ArrayDeque<>())
                                    .add(new Entry(rule, path)));
        }
    }

    private Key key(HostRoutes.Rule rule, HTTPIngressPath path) {
        return new Key(
                acrossNamespaces ? null : rule.namespace(),
                HostRoutes.sourceOf(path),
                path.getPathType());
    }

    /** Returns the route of the oldest canary for a path, or null if it has none. */
    @Nullable IngressRoute take(HostRoutes.Rule main, HTTPIngressPath path, IngressPath parsed) {
        var entries = unused.get(key(main, path));
        var entry = entries == null ? null : entries.poll();
        return entry == null ? null : route(entry.rule(), entry.path().getBackend(), parsed);
    }

    @Nullable IngressRoute ofDefaultBackend(HostRoutes.Rule main) {
        return rules.stream()
                .filter(rule -> acrossNamespaces || rule.namespace().equals(main.namespace()))
                .flatMap(rule ->
                        Stream.ofNullable(
                                route(
                                        rule,
                                        rule.ingress().getSpec().getDefaultBackend(),
                                        new IngressPath.TextPrefix(""))))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable IngressRoute route(
            HostRoutes.Rule rule, @Nullable IngressBackend named, IngressPath path) {
        var backend = HostRoutes.target(rule.namespace(), named);
        return backend == null
                ? null
                : new IngressRoute(
                        "/",
                        path,
                        backend,
                        rule.options(),
                        rule.options().refusal() != IngressOptions.Refusal.NONE,
                        null);
    }

    void reportUnused(IngressProblems problems) {
        unused.values().stream()
                .flatMap(Queue::stream)
                .forEach(entry ->
                        problems.report(
                                entry.rule().ingress(),
                                IngressProblems.BAD_CANARY,
                                "the path %s gets no requests: no main Ingress has its host, path and pathType, or an older canary has them too"
                                        .formatted(HostRoutes.sourceOf(entry.path()))));
    }
}
