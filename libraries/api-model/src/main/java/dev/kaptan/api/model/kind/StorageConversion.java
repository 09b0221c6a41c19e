package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * How a kind that shares storage with another is written there: {@code events.k8s.io/v1} events are
 * stored as core {@code v1} events. Functions are pure.
 */
public interface StorageConversion {

    String group();

    String version();

    /** The served form of a stored object. */
    ObjectNode fromStored(ObjectNode stored);

    /** Many at once, in their order: some forms ask somebody else for each conversion. */
    default List<ObjectNode> fromStored(List<ObjectNode> stored) {
        return stored.stream().map(this::fromStored).toList();
    }

    /** The stored form of a served object. */
    ObjectNode toStored(ObjectNode served);
}
