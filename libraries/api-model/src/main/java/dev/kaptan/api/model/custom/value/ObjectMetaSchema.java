package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import tools.jackson.databind.node.ObjectNode;

import java.util.Objects;

/** The schema of the metadata that every custom resource has, regardless of its CRD. */
public final class ObjectMetaSchema {

    private static final ObjectNode OPEN_API =
            (ObjectNode)
                    Json.parse(
                            """
                            {"type": "object", "properties": {
                              "name": {"type": "string"},
                              "generateName": {"type": "string"},
                              "namespace": {"type": "string"},
                              "selfLink": {"type": "string"},
                              "uid": {"type": "string"},
                              "resourceVersion": {"type": "string"},
                              "generation": {"type": "integer", "format": "int64"},
                              "creationTimestamp": {"type": "string", "format": "date-time"},
                              "deletionTimestamp": {"type": "string", "format": "date-time"},
                              "deletionGracePeriodSeconds": {"type": "integer", "format": "int64"},
                              "labels": {"type": "object", "additionalProperties": {"type": "string"}},
                              "annotations": {"type": "object", "additionalProperties": {"type": "string"}},
                              "finalizers": {
                                "type": "array", "items": {"type": "string"},
                                "x-kubernetes-list-type": "set"},
                              "ownerReferences": {
                                "type": "array",
                                "x-kubernetes-list-type": "map",
                                "x-kubernetes-list-map-keys": ["uid"],
                                "items": {
                                  "type": "object",
                                  "x-kubernetes-map-type": "atomic",
                                  "properties": {
                                    "apiVersion": {"type": "string"},
                                    "kind": {"type": "string"},
                                    "name": {"type": "string"},
                                    "uid": {"type": "string"},
                                    "controller": {"type": "boolean"},
                                    "blockOwnerDeletion": {"type": "boolean"}}}},
                              "managedFields": {
                                "type": "array",
                                "x-kubernetes-list-type": "atomic",
                                "items": {
                                  "type": "object",
                                  "properties": {
                                    "manager": {"type": "string"},
                                    "operation": {"type": "string"},
                                    "apiVersion": {"type": "string"},
                                    "time": {"type": "string", "format": "date-time"},
                                    "fieldsType": {"type": "string"},
                                    "subresource": {"type": "string"},
                                    "fieldsV1": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true}}}}}}
                            """);

    static final Schema RESOURCE = resource(Json.object());
    static final Schema SCHEMA = Objects.requireNonNull(RESOURCE.property("metadata"));

    private ObjectMetaSchema() {}

    /** Returns a CRD's schema with {@code apiVersion}, {@code kind} and {@code metadata} added. */
    public static Schema resource(ObjectNode openApi) {
        ObjectNode whole = openApi.deepCopy();
        ObjectNode properties = Json.ensureObject(whole.put("type", "object"), "properties");
        properties.putObject("apiVersion").put("type", "string");
        properties.putObject("kind").put("type", "string");
        properties.set("metadata", OPEN_API);
        return Schema.of(whole);
    }
}
