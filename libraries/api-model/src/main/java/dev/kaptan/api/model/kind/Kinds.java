package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.release.KubernetesRelease;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** An immutable set of kinds, in discovery order. */
public final class Kinds {

    private record ResourceKey(String group, String version, String plural) {}

    private record KindKey(String group, String version, String kind) {}

    private final KubernetesRelease release;
    private final List<Kind> all;
    private final Map<ResourceKey, Kind> byResource = new LinkedHashMap<>();
    private final Map<KindKey, Kind> byKind = new LinkedHashMap<>();
    private final Map<String, List<String>> versions = new LinkedHashMap<>();

    /**
     * Creates a set of kinds.
     *
     * @throws IllegalArgumentException if two kinds have the same group, version and kind
     */
    public Kinds(KubernetesRelease release, Collection<Kind> kinds) {
        this.release = release;
        all = List.copyOf(kinds);
        all.forEach(this::index);
    }

    /** Creates a set of kinds of the default release. */
    public Kinds(Collection<Kind> kinds) {
        this(KubernetesRelease.DEFAULT, kinds);
    }

    private void index(Kind kind) {
        if (byKind.put(new KindKey(kind.group(), kind.version(), kind.kind()), kind) != null) {
            throw new IllegalArgumentException(
                    kind.kind() + " of " + kind.apiVersion() + " is declared twice");
        }
        if (!kind.plural().isEmpty()) {
            byResource.put(new ResourceKey(kind.group(), kind.version(), kind.plural()), kind);
            var known = versions.computeIfAbsent(kind.group(), group -> new ArrayList<>());
            if (!known.contains(kind.version())) {
                known.add(kind.version());
            }
        }
    }

    /** Returns a set with additional kinds, such as those of CRDs. */
    public Kinds plus(Collection<Kind> more) {
        var together = new ArrayList<>(all);
        together.addAll(more);
        return new Kinds(release, together);
    }

    /** Returns a set without the kinds that match the predicate. */
    public Kinds without(Predicate<Kind> excluded) {
        return new Kinds(release, all.stream().filter(excluded.negate()).toList());
    }

    /** Returns the release that the built-in kinds belong to. */
    public KubernetesRelease release() {
        return release;
    }

    public List<Kind> all() {
        return all;
    }

    /** Returns the kind with this group, version and resource name, or null. */
    public @Nullable Kind byResource(String group, String version, String plural) {
        return byResource.get(new ResourceKey(group, version, plural));
    }

    /** Returns the kind with this group, version and kind name, or null. */
    public @Nullable Kind byKind(String group, String version, String kind) {
        return byKind.get(new KindKey(group, version, kind));
    }

    /** Returns the kind with this {@code apiVersion} and kind name, or null. */
    public @Nullable Kind byApiVersion(String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        return slash < 0
                ? byKind("", apiVersion, kind)
                : byKind(apiVersion.substring(0, slash), apiVersion.substring(slash + 1), kind);
    }

    /**
     * Returns the groups that have resources, in upstream's priority order. The core group is "".
     */
    public List<String> groups() {
        return List.copyOf(versions.keySet());
    }

    /** Returns the versions of a group that have resources, the preferred one first. */
    public List<String> versions(String group) {
        return List.copyOf(versions.getOrDefault(group, List.of()));
    }

    /** Returns the kinds of a group and version that are served as resources. */
    public List<Kind> resources(String group, String version) {
        return byResource.values().stream()
                .filter(kind -> kind.group().equals(group) && kind.version().equals(version))
                .toList();
    }
}
