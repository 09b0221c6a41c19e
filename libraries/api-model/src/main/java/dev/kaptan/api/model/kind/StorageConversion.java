package dev.kaptan.api.model.kind;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Converts a kind to and from the group and version that it is stored as. For example, {@code
 * events.k8s.io/v1} Events are stored as core {@code v1} Events. The methods are pure.
 */
public interface StorageConversion {

    String group();

    String version();

    /** Converts a stored object to the served version. */
    ObjectNode fromStored(ObjectNode stored);

    /**
     * Converts several objects in one batch and keeps their order, because some conversions need an
     * external call.
     */
    default List<ObjectNode> fromStored(List<ObjectNode> stored) {
        return stored.stream().map(this::fromStored).toList();
    }

    /** Converts a served object to the storage version. */
    ObjectNode toStored(ObjectNode served);

    /** Returns whether an object may differ after it has been converted in both directions. */
    default boolean isLossy() {
        return false;
    }

    /**
     * Returns a version that a CRD defines but does not serve, or null. Field managers may still
     * refer to it.
     */
    default @Nullable Kind unserved(String apiVersion) {
        return null;
    }

    /** Returns whether a version is not, or no longer, among those of a CRD. */
    default boolean lacks(String apiVersion) {
        return false;
    }
}
