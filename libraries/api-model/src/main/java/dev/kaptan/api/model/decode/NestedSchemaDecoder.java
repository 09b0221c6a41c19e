package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.custom.SubSchemas;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.FieldValueCanonicalizer;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.TypeMismatchException;
import dev.kaptan.api.model.schema.UnknownFieldPruner;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Objects;

/**
 * Decodes the schemas below {@code items} and {@code additionalProperties} of a CRD. These keywords
 * allow several types, so their definitions do not describe them. As upstream, their unknown fields
 * cause no warning.
 */
final class NestedSchemaDecoder {

    private NestedSchemaDecoder() {}

    /**
     * Modifies the CRD.
     *
     * @throws TypeMismatchException if a keyword has a value of the wrong type
     */
    static void decode(ObjectNode crd, Schema crdType) {
        Schema versions = property(property(crdType, "spec"), "versions");
        Schema type =
                property(
                        property(Objects.requireNonNull(versions.items()), "schema"),
                        "openAPIV3Schema");
        for (ObjectNode version : Json.objectsAt(crd, "spec", "versions")) {
            decodeBelow(Json.at(version, "schema", "openAPIV3Schema"), type);
        }
    }

    private static void decodeBelow(JsonNode schema, Schema type) {
        if (schema instanceof ObjectNode parent
                && !parent.path("items").isObject()
                && parent.path("items").isEmpty()) {
            parent.remove("items"); // Upstream drops a scalar and an empty list.
        }
        for (String keyword : List.of("items", "additionalProperties")) {
            if (schema.get(keyword) instanceof ObjectNode nested) {
                FieldTypeChecker.check(nested, type);
                UnknownFieldPruner.removeFrom(nested, type);
                FieldValueCanonicalizer.apply(nested, type);
            }
        }
        SubSchemas.of(schema).forEach(each -> decodeBelow(each, type));
    }

    private static Schema property(Schema parent, String name) {
        return Objects.requireNonNull(parent.property(name), name);
    }
}
