package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;

/**
 * An object that a user submits for an admission explanation.
 *
 * @param namespace empty for cluster-scoped kinds
 */
record SubmittedManifest(ObjectNode object, Kind kind, String namespace) {

    /**
     * Parses the YAML or JSON request body; returns null if it is empty.
     *
     * @throws ApiException BadRequest if it is not an object of a served kind
     */
    static @Nullable SubmittedManifest of(ApiRequest request, Kinds kinds) {
        byte[] body = request.body().read();
        if (body.length == 0) {
            return null;
        }
        try {
            ObjectNode object = Yaml.parseObject(body);
            return object.isEmpty() ? null : of(object, request.query(), kinds);
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest("the manifest cannot be read: " + e.getMessage());
        }
    }

    private static SubmittedManifest of(ObjectNode object, QueryParameters query, Kinds kinds) {
        String apiVersion = Json.text(object, "apiVersion");
        String name = Json.text(object, "kind");
        Kind kind = kinds.byApiVersion(apiVersion, name);
        if (kind == null || kind.plural().isEmpty()) {
            throw ApiException.badRequest(
                    "no matches for kind \"%s\" in version \"%s\"".formatted(name, apiVersion));
        }
        String own = MetadataFields.namespace(object);
        String desired = query.first("namespace");
        if (!own.isEmpty() && !desired.isEmpty() && !own.equals(desired)) {
            throw ApiException.badRequest(
                    "the namespace from the provided object \"%s\" does not match the namespace \"%s\""
                            .formatted(own, desired));
        }
        String namespace = own.isEmpty() ? desired : own;
        return new SubmittedManifest(
                object,
                kind,
                !kind.namespaced() ? "" : namespace.isEmpty() ? "default" : namespace);
    }

    String name() {
        return MetadataFields.name(object);
    }

    /**
     * Returns a copy of the request whose resource, namespace and name parameters identify the
     * manifest's object.
     */
    ApiRequest completed(ApiRequest request) {
        var values = new HashMap<>(request.query().values());
        values.put("resource", List.of(kind.qualifiedResource()));
        values.put("namespace", List.of(namespace));
        values.put("name", List.of(name()));
        return new ApiRequest(
                request.method(),
                request.info(),
                new QueryParameters(values),
                request.accept(),
                request.contentType(),
                request.userAgent(),
                request.user(),
                request.body());
    }
}
