package dev.kaptan.observation.cluster;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.observation.gateway.ClusterGateway;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The user of a scenario, who is an administrator. All methods throw {@link ApiException}. */
public final class UserClient {

    public static final String NAME = "user";
    private static final String JSON = "application/json";
    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final QueryParameters DRY_RUN =
            new QueryParameters(Map.of("dryRun", List.of("All")));

    private final ClusterGateway gateway;

    public UserClient(TestCluster cluster) {
        gateway = cluster.gateway();
    }

    public void create(JsonNode object) {
        call("POST", collection(object), QueryParameters.NONE, JSON, object.toString());
    }

    /** Applies a JSON merge patch (RFC 7386). */
    public void patch(JsonNode object, JsonNode patch) {
        call("PATCH", path(object), QueryParameters.NONE, MERGE_PATCH, patch.toString());
    }

    /** Returns whether validation and admission accept a JSON merge patch. Changes nothing. */
    public boolean accepts(JsonNode object, JsonNode patch) {
        try {
            call("PATCH", path(object), DRY_RUN, MERGE_PATCH, patch.toString());
            return true;
        } catch (ApiException rejected) {
            return false;
        }
    }

    /** Starts a deletion as kubectl does, unless the object is gone already. */
    public void delete(JsonNode object) {
        try {
            call(
                    "DELETE",
                    path(object),
                    QueryParameters.NONE,
                    JSON,
                    "{\"propagationPolicy\":\"Background\"}");
        } catch (ApiException rejection) {
            if (rejection.code() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw rejection;
            }
        }
    }

    private String path(JsonNode object) {
        return collection(object) + "/" + Json.text(object, "metadata", "name");
    }

    private String collection(JsonNode object) {
        var apiVersion = Json.text(object, "apiVersion");
        var kind = Json.text(object, "kind");
        var resource =
                resource(apiVersion, kind)
                        .orElseThrow(() ->
                                ApiException.badRequest(
                                        "no matches for kind \"%s\" in version \"%s\""
                                                .formatted(kind, apiVersion)));
        var scope =
                resource.path("namespaced").asBoolean()
                        ? "/namespaces/" + Json.text(object, "metadata", "namespace")
                        : "";
        return root(apiVersion) + scope + "/" + Json.text(resource, "name");
    }

    /** Returns a kind's entry in discovery, if it is served. */
    public Optional<ObjectNode> resource(String apiVersion, String kind) {
        JsonNode discovery;
        try {
            discovery = gateway.get(root(apiVersion));
        } catch (ApiException notServed) {
            return Optional.empty();
        }
        return Json.objectsAt(discovery, "resources").stream()
                .filter(each ->
                        Json.text(each, "kind").equals(kind)
                                && !Json.text(each, "name").contains("/"))
                .findFirst();
    }

    private static String root(String apiVersion) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    }

    private void call(
            String method, String path, QueryParameters query, String contentType, String body) {
        gateway.call(NAME, InMemoryApiServer.request(method, path, query, contentType, body));
    }
}
