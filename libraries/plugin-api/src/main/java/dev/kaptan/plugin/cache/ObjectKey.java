package dev.kaptan.plugin.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * The namespace and name that identify an object within its resource.
 *
 * @param namespace null for cluster-scoped objects
 */
public record ObjectKey(@Nullable String namespace, String name) {
    /** Rejects a null name. */
    public ObjectKey {
        Objects.requireNonNull(name, "name");
    }

    /** Returns the key of an object. */
    public static ObjectKey of(HasMetadata object) {
        return new ObjectKey(object.getMetadata().getNamespace(), object.getMetadata().getName());
    }

    /** Returns the key of the referenced object. The name is empty if the reference has none. */
    public static ObjectKey of(ObjectReference reference) {
        return new ObjectKey(
                reference.getNamespace(), Objects.requireNonNullElse(reference.getName(), ""));
    }

    /**
     * Returns the namespace.
     *
     * @throws IllegalStateException if the object is cluster-scoped
     */
    public String requiredNamespace() {
        if (namespace == null) {
            throw new IllegalStateException(name + " has no namespace");
        }
        return namespace;
    }

    /** Returns {@code namespace/name}, or only the name of a cluster-scoped object. */
    @Override
    public String toString() {
        return namespace == null ? name : namespace + "/" + name;
    }
}
