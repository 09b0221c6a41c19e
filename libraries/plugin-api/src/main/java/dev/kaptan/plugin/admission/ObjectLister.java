package dev.kaptan.plugin.admission;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Reads the objects of one resource from the API server's watch cache, without a request or an
 * authorization check. A read includes every write that was acknowledged before it, and returns
 * copies. Thread-safe.
 */
public interface ObjectLister {

    /** Returns a cluster-scoped object, or null if it does not exist. */
    default @Nullable ObjectNode get(String name) {
        return get("", name);
    }

    /**
     * Returns an object, or null if it does not exist.
     *
     * @param namespace empty for a cluster-scoped resource
     */
    @Nullable ObjectNode get(String namespace, String name);

    /** Returns all objects. */
    default List<ObjectNode> list() {
        return inNamespace("");
    }

    /** Returns the objects in a namespace, in time proportional to their number. */
    List<ObjectNode> inNamespace(String namespace);
}
