package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Builds the requests that a user's client would send with {@code --dry-run=server}. */
record DryRunRequests(Kind kind, User user, String namespace, String name) {

    private static final String JSON = "application/json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String MERGE = "application/merge-patch+json";
    private static final byte[] EMPTY_BODY = {};
    private static final byte[] NO_CHANGE = {'{', '}'};

    ApiRequest create(ObjectNode manifest) {
        ObjectNode object = manifest.deepCopy();
        MetadataFields.of(object).remove(List.of("resourceVersion", "managedFields"));
        return request("POST", collection(), JSON, Json.bytes(object));
    }

    ApiRequest update(byte[] object) {
        return request("PUT", path(), JSON, object);
    }

    /** Equivalent to {@code kubectl apply --server-side --force-conflicts}. */
    ApiRequest apply(ObjectNode manifest) {
        ObjectNode object = manifest.deepCopy();
        MetadataFields.of(object).remove(List.of("resourceVersion", "uid", "managedFields"));
        return request("PATCH", path(), APPLY, Json.bytes(object));
    }

    ApiRequest emptyPatch() {
        return request("PATCH", path(), MERGE, NO_CHANGE);
    }

    ApiRequest delete() {
        return request("DELETE", path(), JSON, EMPTY_BODY);
    }

    private String path() {
        return collection() + "/" + name;
    }

    private String collection() {
        return (kind.group().isEmpty() ? "/api/" : "/apis/")
                + kind.apiVersion()
                + (kind.namespaced() ? "/namespaces/" + namespace : "")
                + "/"
                + kind.plural();
    }

    private ApiRequest request(String method, String path, String type, byte[] body) {
        Map<String, List<String>> query =
                type.equals(APPLY)
                        ? Map.of(
                                "dryRun", List.of("All"),
                                "fieldManager", List.of("kubectl"),
                                "force", List.of("true"))
                        : Map.of("dryRun", List.of("All"));
        var parameters = new QueryParameters(query);
        return new ApiRequest(
                method,
                RequestInfoFactory.parse(method, path, parameters),
                parameters,
                JSON,
                type,
                "kubectl",
                user,
                () -> body);
    }
}
