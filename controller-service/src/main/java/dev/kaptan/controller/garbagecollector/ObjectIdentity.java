package dev.kaptan.controller.garbagecollector;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * The identity of an object as given by an owner reference, plus the namespace in which to look it
 * up.
 *
 * @param namespace null for a cluster-scoped object
 */
record ObjectIdentity(
        String apiVersion, String kind, @Nullable String namespace, String name, String uid) {
    ObjectIdentity {
        Objects.requireNonNull(apiVersion, "apiVersion");
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(uid, "uid");
    }

    /**
     * Returns the API group without the version, because a reference may use a version other than
     * the watched one.
     */
    String group() {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }

    /** Returns whether an owner reference with that identity can refer to this object. */
    boolean isNamedBy(ObjectIdentity reference) {
        return name.equals(reference.name)
                && kind.equals(reference.kind)
                && group().equals(reference.group())
                && isVisibleFrom(reference.namespace);
    }

    /**
     * Returns whether an object in that namespace, or a cluster-scoped one, may be owned by this.
     */
    boolean isVisibleFrom(@Nullable String dependentNamespace) {
        return namespace == null || namespace.equals(dependentNamespace);
    }

    @Override
    public String toString() {
        return kind + " " + (namespace == null ? "" : namespace + "/") + name;
    }
}
