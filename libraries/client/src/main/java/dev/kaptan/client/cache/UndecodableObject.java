package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * An object that could not be decoded into its Java type.
 *
 * @param identity the fields that identify the object, such as its kind, name and UID
 */
record UndecodableObject(PartialObjectMetadata identity, JacksonException cause) {

    static UndecodableObject of(JsonNode object, Class<?> type, JacksonException cause) {
        var metadata = object.path("metadata");
        var identity = new PartialObjectMetadata();
        identity.setApiVersion(object.path("apiVersion").asString(""));
        identity.setKind(object.path("kind").asString(type.getSimpleName()));
        identity.setMetadata(
                new ObjectMetaBuilder()
                        .withName(metadata.path("name").asString(""))
                        .withNamespace(metadata.path("namespace").asString(null))
                        .withUid(metadata.path("uid").asString(null))
                        .withResourceVersion(metadata.path("resourceVersion").asString(null))
                        .build());
        return new UndecodableObject(identity, cause);
    }
}
