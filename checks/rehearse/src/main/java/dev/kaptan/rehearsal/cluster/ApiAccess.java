package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.memory.IdleWait;
import dev.kaptan.helpers.ApiStatus;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.cluster.UserClient;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.service.CpuQuota;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** The rehearsal's own requests. All methods throw {@link ApiException}. Thread-safe. */
final class ApiAccess {

    private static final String JSON = "application/json";
    private static final Duration CRD_TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(10));

    private static final int ATTEMPTS = 5;
    private static final Backoff RETRIES =
            Backoff.exponential(Duration.ofMillis(10), Duration.ofSeconds(1));

    private final ClusterGateway gateway;
    private final UserClient discovery;
    private final Map<List<String>, ObjectNode> resources = new ConcurrentHashMap<>();

    ApiAccess(TestCluster cluster) {
        gateway = cluster.gateway();
        discovery = new UserClient(cluster);
    }

    /** Returns an object with nothing but its identity. */
    static ObjectNode newObject(ObjectRef ref) {
        var object =
                Json.object()
                        .put("apiVersion", ref.group().isEmpty() ? "v1" : ref.group() + "/v1")
                        .put("kind", ref.kind());
        var metadata = object.putObject("metadata").put("name", ref.name());
        if (!ref.namespace().isEmpty()) {
            metadata.put("namespace", ref.namespace());
        }
        return object;
    }

    /**
     * Makes requests, and repeats them after a conflict with an operator or a failure of the
     * server.
     *
     * @param purpose continues "cannot"
     * @return null if the server rejects them for good
     * @throws UserException if every attempt fails
     */
    static <T> @Nullable T unlessRejected(String purpose, Supplier<T> requests) {
        for (int attempt = 1; ; attempt++) {
            try {
                return requests.get();
            } catch (ApiException e) {
                if (!ApiStatus.isTransient(e.code())) {
                    return null;
                }
                if (attempt == ATTEMPTS) {
                    throw new UserException("cannot " + purpose + ": " + e.getMessage(), e);
                }
                LockSupport.parkNanos(RETRIES.after(attempt - 1).toNanos());
            }
        }
    }

    /** Returns the kind's entry in discovery, or null if it is not served. */
    @Nullable ObjectNode resource(JsonNode object) {
        return resources.computeIfAbsent(
                List.of(Json.text(object, "apiVersion"), Json.text(object, "kind")),
                key ->
                        key.getFirst().matches("([\\w.-]+/)?\\w+")
                                ? discovery.resource(key.getFirst(), key.getLast()).orElse(null)
                                : null);
    }

    /**
     * Returns the reference to what a manifest creates. A kind that is not served counts as
     * namespaced.
     */
    ObjectRef place(JsonNode manifest, String defaultNamespace) {
        var ref = ObjectRef.of(manifest);
        var resource = resource(manifest);
        boolean namespaced = resource == null || resource.path("namespaced").asBoolean(true);
        return new ObjectRef(
                ref.group(),
                ref.kind(),
                !namespaced ? "" : ref.namespace().isEmpty() ? defaultNamespace : ref.namespace(),
                ref.name());
    }

    /** Waits until discovery has the kind of an object whose CRD exists. */
    void awaitServed(JsonNode object) {
        IdleWait.poll(() -> resource(object) == null ? List.of("the CRD") : List.of(), CRD_TIMEOUT);
    }

    /** Returns a copy of a manifest with the namespace of a reference. */
    static ObjectNode placed(ObjectNode manifest, ObjectRef ref) {
        return new Manifest("", manifest).inNamespace(ref.namespace()).object();
    }

    /** Returns the kind of a request's resource, or the resource if it is unknown. */
    String kindOf(RequestInfo info) {
        var root = info.apiGroup().isEmpty() ? "/api/" : "/apis/" + info.apiGroup() + "/";
        try {
            return gateway.get(root + info.apiVersion())
                    .path("resources")
                    .valueStream()
                    .filter(each -> Json.text(each, "name").equals(info.resource()))
                    .map(each -> Json.text(each, "kind"))
                    .findFirst()
                    .orElse(info.resource());
        } catch (ApiException notServed) {
            return info.resource();
        }
    }

    List<ObjectNode> list(String path) {
        return Json.objectsAt(gateway.get(path), "items");
    }

    ObjectNode get(JsonNode object) {
        return send("GET", path(object), Map.of(), "", "");
    }

    ObjectNode create(JsonNode object) {
        return send(
                "POST",
                collection(object),
                Map.of("fieldManager", List.of(ClusterGateway.SETUP)),
                JSON,
                object.toString());
    }

    /** Creates or changes an object by server-side apply. */
    void apply(JsonNode object, String manager) {
        send(
                "PATCH",
                path(object),
                Map.of("fieldManager", List.of(manager), "force", List.of("true")),
                "application/apply-patch+yaml",
                object.toString());
    }

    /**
     * @param subresource such as {@code /status}; empty for the object itself
     */
    void patch(JsonNode object, String subresource, JsonNode patch) {
        send(
                "PATCH",
                path(object) + subresource,
                Map.of("fieldManager", List.of(ClusterGateway.SETUP)),
                "application/merge-patch+json",
                patch.toString());
    }

    /** Returns what the object would be if it replaced the existing one. Changes nothing. */
    ObjectNode tryReplace(JsonNode object) {
        return send("PUT", path(object), Map.of("dryRun", List.of("All")), JSON, object.toString());
    }

    /** Returns what the object would be if it were new. Changes nothing. */
    ObjectNode tryCreate(JsonNode object) {
        return send(
                "POST",
                collection(object),
                Map.of("dryRun", List.of("All")),
                JSON,
                object.toString());
    }

    /** Starts a deletion, unless the object is gone already. */
    void delete(JsonNode object) {
        try {
            send("DELETE", path(object), Map.of(), JSON, "{\"propagationPolicy\":\"Background\"}");
        } catch (ApiException rejection) {
            if (rejection.code() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw rejection;
            }
        }
    }

    private String path(JsonNode object) {
        var name = Json.text(object, "metadata", "name");
        if (name.isEmpty() || name.matches(".*[/%].*")) {
            throw ApiException.badRequest("\"%s\" is not the name of an object".formatted(name));
        }
        return collection(object) + "/" + name;
    }

    private String collection(JsonNode object) {
        var apiVersion = Json.text(object, "apiVersion");
        var resource = resource(object);
        if (resource == null) {
            throw ApiException.badRequest(
                    "no matches for kind \"%s\" in version \"%s\""
                            .formatted(Json.text(object, "kind"), apiVersion));
        }
        return (apiVersion.contains("/") ? "/apis/" : "/api/")
                + apiVersion
                + (resource.path("namespaced").asBoolean(false)
                        ? "/namespaces/" + Json.text(object, "metadata", "namespace")
                        : "")
                + "/"
                + Json.text(resource, "name");
    }

    private ObjectNode send(
            String method, String path, Map<String, List<String>> query, String type, String body) {
        var request =
                InMemoryApiServer.request(method, path, new QueryParameters(query), type, body);
        return (ObjectNode) ClusterGateway.document(gateway.call(ClusterGateway.SETUP, request));
    }
}
