package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.json.ZeroTime;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the empty lists and maps that upstream rejects, although it would not store them. They stay
 * in an object for validation to report.
 */
final class RejectedEmptyFields {
    private static final String CRD = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.";

    /** An empty field of {@code owner}. */
    record EmptyField(ObjectNode owner, String name, JsonNode value) {
        void restore() {
            owner.set(name, value);
        }
    }

    private RejectedEmptyFields() {}

    /** Returns those in or below an object of the type with the given definition. */
    static List<EmptyField> of(ObjectNode object, String definition) {
        return switch (definition) {
            case "io.k8s.api.core.v1.PodSpec" -> find(object.path("resources"), "claims");
            case "io.k8s.api.core.v1.PersistentVolumeClaimTemplate",
                    "io.k8s.api.resource.v1.ResourceClaimTemplateSpec" ->
                    find(
                            object.path("metadata"),
                            "creationTimestamp",
                            "finalizers",
                            "managedFields",
                            "ownerReferences");
            case "io.k8s.api.resource.v1.ResourceSliceSpec" ->
                    object.hasNonNull("devices") ? find(object, "sharedCounters") : List.of();
            case CRD + "JSONSchemaProps" -> find(object, "dependencies");
            case CRD + "CustomResourceValidation" ->
                    find(
                            object.at("/openAPIV3Schema/properties/metadata"),
                            "required",
                            "x-kubernetes-list-map-keys",
                            "x-kubernetes-validations");
            case CRD + "CustomResourceDefinitionVersion" ->
                    object.path("subresources").has("status")
                            ? find(
                                    object.at("/schema/openAPIV3Schema"),
                                    "allOf",
                                    "anyOf",
                                    "oneOf",
                                    "definitions",
                                    "enum",
                                    "patternProperties",
                                    "x-kubernetes-list-map-keys")
                            : List.of();
            default -> inImmutableField(object, definition);
        };
    }

    /** Only an update rejects these, because an empty map differs from the unset one in storage. */
    static List<EmptyField> inImmutableField(ObjectNode object, String definition) {
        return switch (definition) {
            case "io.k8s.api.core.v1.ConfigMap", "io.k8s.api.core.v1.Secret" ->
                    object.path("immutable").asBoolean(false)
                            ? find(object, "data", "binaryData")
                            : List.of();
            default -> List.of();
        };
    }

    private static List<EmptyField> find(JsonNode parent, String... names) {
        return parent instanceof ObjectNode owner
                ? Stream.of(names)
                        .filter(name ->
                                owner.path(name) instanceof ZeroTime
                                        || owner.path(name).isContainer()
                                                && owner.path(name).isEmpty())
                        .map(name -> new EmptyField(owner, name, owner.path(name)))
                        .toList()
                : List.of();
    }
}
