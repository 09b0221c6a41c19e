package dev.kaptan.api.engine.authorization.explain;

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
 * An object as somebody wants to write it.
 *
 * @param namespace empty for kinds without namespaces
 */
record SubmittedManifest(ObjectNode object, Kind kind, String namespace) {

    /**
     * The object in the body of a request, in YAML or JSON; null where there is none.
     *
     * @throws ApiException BadRequest for what is no object of a kind that is served here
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
        String wanted = query.first("namespace");
        if (!own.isEmpty() && !wanted.isEmpty() && !own.equals(wanted)) {
            throw ApiException.badRequest(
                    "the namespace from the provided object \"%s\" does not match the namespace \"%s\""
                            .formatted(own, wanted));
        }
        String namespace = own.isEmpty() ? wanted : own;
        return new SubmittedManifest(
                object,
                kind,
                !kind.namespaced() ? "" : namespace.isEmpty() ? "default" : namespace);
    }

    String name() {
        return MetadataFields.name(object);
    }

    /** The request with parameters that ask about this object. */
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
