package dev.kaptan.controller.dynamic;

import dev.kaptan.client.connect.PathSegments;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.Set;

/**
 * A resource from API discovery.
 *
 * @param apiVersion for example {@code v1} or {@code apps/v1}
 * @param plural its name in URL paths
 */
public record ApiResource(
        String apiVersion, String plural, String kind, boolean namespaced, Set<String> verbs) {
    public ApiResource {
        Objects.requireNonNull(apiVersion, "apiVersion");
        Objects.requireNonNull(plural, "plural");
        Objects.requireNonNull(kind, "kind");
        verbs = Set.copyOf(verbs);
    }

    /** Returns the API group; empty for the core group. */
    public String group() {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }

    /** Returns the collection path, in one namespace or across all. */
    public String path(@Nullable String namespace) {
        return (group().isEmpty() ? "/api/" : "/apis/")
                + apiVersion
                + (namespace == null ? "" : "/namespaces/" + PathSegments.encode(namespace))
                + "/"
                + plural;
    }

    /**
     * Returns the path of one object.
     *
     * @throws dev.kaptan.client.connect.InvalidNameException if the name is not a valid path
     *     segment
     */
    public String path(@Nullable String namespace, String name) {
        return path(namespace) + "/" + PathSegments.encode(name);
    }

    /**
     * Returns whether this resource supports list, watch and delete, as garbage collection
     * requires.
     */
    public boolean isCollectable() {
        return verbs.containsAll(Set.of("list", "watch", "delete"));
    }
}
