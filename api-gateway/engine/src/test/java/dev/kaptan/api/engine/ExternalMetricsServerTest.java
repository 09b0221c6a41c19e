package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.aggregation.ExtensionServerInvoker;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tests {@code metrics.k8s.io} when a user-installed metrics-server replaces the built-in
 * implementation.
 */
class ExternalMetricsServerTest {
    private static final String BASE = "/apis/metrics.k8s.io/v1beta1";
    private static final String SCHEMAS = "/openapi/v3" + BASE;
    private static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
    private static final String API_SERVICE = API_SERVICES + "/v1beta1.metrics.k8s.io";
    private static final String AGGREGATED =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    private final Map<String, String> documents = new ConcurrentHashMap<>();
    private TestServer server;

    @BeforeEach
    void start() {
        documents.put(
                BASE,
                """
                {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "metrics.k8s.io/v1beta1",
                 "resources": [
                   {"name": "nodes", "singularName": "theirs", "namespaced": false,
                    "kind": "NodeMetrics", "verbs": ["get", "list"]},
                   {"name": "pods", "singularName": "theirs", "namespaced": true,
                    "kind": "PodMetrics", "verbs": ["get", "list"]}]}
                """);
        var clock = Clock.systemUTC();
        server =
                new TestServer(
                        clock,
                        new InMemoryKeyValueStore(clock),
                        new AggregationConfig(this::respond, Map.of()));
        server.post(
                "/api/v1/namespaces/kube-system/services",
                """
                {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "metrics-server"},
                 "spec": {"ports": [{"name": "https", "port": 443, "targetPort": "https"}],
                          "selector": {"k8s-app": "metrics-server"}}}
                """);
        server.post(
                "/apis/discovery.k8s.io/v1/namespaces/kube-system/endpointslices",
                """
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
                 "metadata": {"name": "metrics-server-1",
                              "labels": {"kubernetes.io/service-name": "metrics-server"}},
                 "addressType": "IPv4", "ports": [{"name": "https", "port": 10250}],
                 "endpoints": [{"addresses": ["10.1.0.7"], "conditions": {"ready": true}}]}
                """);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ExtensionServerInvoker.ExtensionResponse respond(
            ApiResponse.ExtensionServer target, String path, Duration timeout) {
        String document = documents.get(path);
        return document == null
                ? new ExtensionServerInvoker.ExtensionResponse(404, new byte[0])
                : new ExtensionServerInvoker.ExtensionResponse(200, document.getBytes(UTF_8));
    }

    private void publishSchemas() {
        documents.put(
                "/openapi/v3",
                """
                {"paths": {"apis/metrics.k8s.io/v1beta1": {"serverRelativeURL": "%s?hash=1"}}}
                """
                        .formatted(SCHEMAS));
        documents.put(SCHEMAS + "?hash=1", "{\"openapi\": \"3.0.0\", \"info\": \"theirs\"}");
    }

    /** Creates the APIService as in metrics-server's own manifest. */
    private void install() {
        server.post(
                API_SERVICES,
                """
                {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
                 "metadata": {"name": "v1beta1.metrics.k8s.io",
                              "labels": {"k8s-app": "metrics-server"}},
                 "spec": {"group": "metrics.k8s.io", "version": "v1beta1",
                          "groupPriorityMinimum": 100, "versionPriority": 100,
                          "insecureSkipTLSVerify": true,
                          "service": {"name": "metrics-server", "namespace": "kube-system"}}}
                """);
        Polling.await("the condition").until(() -> reason().equals("Passed"));
    }

    private String reason() {
        var conditions = Json.objectsAt(server.get(API_SERVICE), "status", "conditions");
        return conditions.isEmpty() ? "" : Json.text(conditions.getFirst(), "reason");
    }

    private ApiResponse get(String path) {
        return server.send(call("GET", path, ""));
    }

    private boolean isBuiltIn() {
        return get(BASE + "/pods") instanceof ApiResponse.Document response
                && response.code() == 200
                && get(BASE + "/nodes") instanceof ApiResponse.Document;
    }

    /**
     * Returns the resource names in discovery; only the external server provides singular names.
     */
    private String discovered() {
        JsonNode groups =
                TestServer.tree(server.send(call("GET", "/apis", "").accepting(AGGREGATED)))
                        .path("items");
        var versions =
                groups.valueStream()
                        .filter(each ->
                                Json.text(each, "metadata", "name").equals("metrics.k8s.io"))
                        .flatMap(each -> each.path("versions").valueStream())
                        .filter(each -> Json.text(each, "version").equals("v1beta1"))
                        .toList();
        assertThat(versions).hasSize(1);
        return versions.getFirst().path("resources").findValuesAsString("singularResource") + "";
    }

    private String schemas() {
        return server.get(SCHEMAS).toString();
    }

    @Test
    void servesRequestsDiscoveryAndSchemasUntilItsApiServiceIsDeleted() {
        publishSchemas();
        assertThat(isBuiltIn()).isTrue();
        assertThat(schemas()).contains("NodeMetrics");

        install();
        for (var path : new String[] {"", "/pods", "/nodes", "/namespaces/default/pods/p"}) {
            assertThat(get(BASE + path))
                    .isEqualTo(
                            new ApiResponse.ExtensionServer(
                                    "10.1.0.7", 10250, "metrics-server.kube-system.svc", "", true));
        }
        assertThat(discovered()).isEqualTo("[theirs, theirs]");
        Polling.await("the condition")
                .until(() -> server.get("/openapi/v3").path("paths").has(BASE.substring(1)));
        assertThat(schemas()).contains("theirs");

        server.delete(API_SERVICE);
        Polling.await("the condition").until(this::isBuiltIn);
        Polling.await("the condition").until(() -> discovered().equals("[, ]"));
        assertThat(schemas()).contains("NodeMetrics");
    }

    @Test
    void theBuiltInApiReturnsWhenTheApiServiceHasNoService() {
        install();
        server.merge(
                API_SERVICE, "{\"spec\": {\"service\": null, \"insecureSkipTLSVerify\": null}}");
        Polling.await("the condition").until(this::isBuiltIn);
        Polling.await("the condition").until(() -> reason().equals("Local"));
        server.delete(API_SERVICE);
        assertThat(isBuiltIn()).isTrue();
    }

    /** kubectl reads every document that the index names. */
    @Test
    void theOpenApiIndexOmitsUnpublishedSchemas() {
        var path = SCHEMAS.substring("/openapi/v3/".length());
        assertThat(server.get("/openapi/v3").path("paths").has(path)).isTrue();
        install();
        assertThat(server.get("/openapi/v3").path("paths").has(path)).isFalse();
        server.delete(API_SERVICE);
        Polling.await("the condition")
                .until(() -> server.get("/openapi/v3").path("paths").has(path));
    }

    /** Its manifest includes a role, which kubectl delete removes again. */
    @Test
    void theRoleInItsManifestIsNotABuiltInRole() {
        var roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
        server.post(
                roles,
                """
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole",
                 "metadata": {"name": "system:aggregated-metrics-reader"},
                 "rules": [{"apiGroups": ["metrics.k8s.io"], "resources": ["pods", "nodes"],
                            "verbs": ["get", "list", "watch"]}]}
                """);
        server.delete(roles + "/system:aggregated-metrics-reader");
        assertThat(server.get(roles + "/kaptan:metrics-reader").path("rules")).isNotEmpty();
    }
}
