package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.cel.schema.SchemaType;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.node.ObjectNode;

import java.util.Objects;

/**
 * Builds the CEL variable {@code request}: an {@code admission.k8s.io/v1 AdmissionAttributes}
 * without the objects.
 */
public final class CelRequestVariable {

    private static final String NAMED_VERSION =
            """
            {"type": "object", "properties": {"group": {"type": "string"}, "version": {"type": "string"},
              "%s": {"type": "string"}}}
            """;
    private static final String SCHEMA =
            """
            {"type": "object", "properties": {
              "kind": KIND, "resource": RESOURCE, "subResource": {"type": "string"},
              "requestKind": KIND, "requestResource": RESOURCE, "requestSubResource": {"type": "string"},
              "name": {"type": "string"}, "namespace": {"type": "string"}, "operation": {"type": "string"},
              "userInfo": {"type": "object", "properties": {
                "username": {"type": "string"}, "uid": {"type": "string"},
                "groups": {"type": "array", "items": {"type": "string"}},
                "extra": {"type": "object", "additionalProperties": {
                  "type": "array", "items": {"type": "string"}}}}},
              "dryRun": {"type": "boolean"},
              "options": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}
            """;

    static final SchemaType TYPE =
            Objects.requireNonNull(
                    SchemaType.of(
                            (ObjectNode)
                                    Json.parse(
                                            SCHEMA.replace("KIND", NAMED_VERSION.formatted("kind"))
                                                    .replace(
                                                            "RESOURCE",
                                                            NAMED_VERSION.formatted("resource"))),
                            "kubernetes.AdmissionAttributes",
                            false));

    private CelRequestVariable() {}

    static Object value(AdmissionAttributes request, ServedResource version) {
        return TYPE.valueOf(json(request, version));
    }

    /**
     * Returns the AdmissionAttributes with all fields, even empty ones, except the UID and objects.
     *
     * @param version the resource in the API version that the rules matched
     */
    public static ObjectNode json(AdmissionAttributes request, ServedResource version) {
        ObjectNode json = Json.object();
        kind(json, "kind", "resource", version.kind(), request);
        kind(json, "requestKind", "requestResource", request.served().kind(), request);
        json.put("subResource", request.subresource())
                .put("requestSubResource", request.subresource())
                .put("name", request.name())
                .put("namespace", request.namespace())
                .put("operation", request.operation().name())
                .put("dryRun", request.dryRun());
        user(json.putObject("userInfo"), request.user());
        json.set("options", request.options().isEmpty() ? json.nullNode() : request.options());
        return json;
    }

    private static void kind(
            ObjectNode json,
            String ofKind,
            String ofResource,
            Kind kind,
            AdmissionAttributes request) {
        version(json, ofResource, kind).put("resource", kind.plural());
        Subresource own = request.subresourceKind();
        if (own == null) {
            version(json, ofKind, kind).put("kind", kind.kind());
            return;
        }
        String apiVersion = Json.text(request.requireObject(), "apiVersion");
        int slash = apiVersion.indexOf('/');
        json.putObject(ofKind)
                .put("group", slash < 0 ? "" : apiVersion.substring(0, slash))
                .put("version", apiVersion.substring(slash + 1))
                .put("kind", own.kind());
    }

    private static ObjectNode version(ObjectNode json, String field, Kind kind) {
        return json.putObject(field).put("group", kind.group()).put("version", kind.version());
    }

    private static void user(ObjectNode json, User user) {
        json.put("username", user.name()).put("uid", user.uid());
        user.groups().forEach(json.putArray("groups")::add);
        ObjectNode extra = json.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.withArray(key)::add));
    }
}
