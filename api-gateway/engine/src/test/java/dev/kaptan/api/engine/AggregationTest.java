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
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Tests APIServices against a fake extension API server. */
class AggregationTest {

    private static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
    private static final String AGGREGATED =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    private static final String RESOURCES =
            """
            {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "ext.io/v1",
             "resources": [
               {"name": "bars", "singularName": "bar", "namespaced": true, "kind": "Bar",
                "verbs": ["get", "list"]},
               {"name": "bars/status", "singularName": "", "namespaced": true, "kind": "Bar",
                "verbs": ["get"]}]}
            """;

    private final Map<String, String> documents = new ConcurrentHashMap<>();
    private final CountDownLatch over = new CountDownLatch(1);
    private final CountDownLatch hanging = new CountDownLatch(1);
    private volatile boolean hangs;
    private TestServer server;

    @BeforeEach
    void start() {
        documents.put("/apis/ext.io/v1", RESOURCES);
        var clock = Clock.systemUTC();
        server =
                new TestServer(
                        clock,
                        new InMemoryKeyValueStore(clock),
                        new AggregationConfig(this::respond, Map.of("client-ca-file", "PEM")));
    }

    @AfterEach
    void stop() {
        over.countDown();
        server.close();
    }

    private ExtensionServerInvoker.ExtensionResponse respond(
            ApiResponse.ExtensionServer target, String path, Duration timeout)
            throws IOException, InterruptedException {
        if (hangs) {
            hanging.countDown();
            over.await();
        }
        String document = documents.get(path);
        return document == null
                ? new ExtensionServerInvoker.ExtensionResponse(404, new byte[0])
                : new ExtensionServerInvoker.ExtensionResponse(200, document.getBytes(UTF_8));
    }

    private void register(String service) {
        server.post(
                API_SERVICES,
                """
                {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
                 "metadata": {"name": "v1.ext.io"},
                 "spec": {"group": "ext.io", "version": "v1", "groupPriorityMinimum": 100,
                          "versionPriority": 15, "insecureSkipTLSVerify": true,
                          "service": {"name": "%s", "namespace": "default"}}}
                """
                        .formatted(service));
    }

    private void createService(int port) {
        server.post(
                "/api/v1/namespaces/default/services",
                """
                {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "ext"},
                 "spec": {"ports": [{"port": %d}]}}
                """
                        .formatted(port));
    }

    private void createEndpoints(boolean ready) {
        server.post(
                "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
                """
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
                 "metadata": {"name": "ext-1", "labels": {"kubernetes.io/service-name": "ext"}},
                 "addressType": "IPv4", "ports": [{"name": "", "port": 8443}],
                 "endpoints": [{"addresses": ["10.1.0.7"], "conditions": {"ready": %s}}]}
                """
                        .formatted(ready));
    }

    private JsonNode condition() {
        return Json.at(server.get(API_SERVICES + "/v1.ext.io"), "status", "conditions").path(0);
    }

    private void awaitReason(String reason) throws InterruptedException {
        Polling.await("the condition").until(() -> Json.text(condition(), "reason").equals(reason));
    }

    private JsonNode discovered(String group) {
        JsonNode groups =
                TestServer.tree(server.send(call("GET", "/apis", "").accepting(AGGREGATED)))
                        .path("items");
        return groups.valueStream()
                .filter(each -> Json.text(each, "metadata", "name").equals(group))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void reportsWhyNoServerIsReachable() throws Exception {
        register("ext");
        awaitReason("ServiceNotFound");
        assertThat(Json.text(condition(), "message"))
                .isEqualTo("service/ext in \"default\" is not present");
        createService(80);
        awaitReason("ServicePortError");
        assertThat(TestServer.code(server.send(call("GET", "/apis/ext.io/v1/bars", ""))))
                .isEqualTo(503);
        assertThat(discovered("ext.io").path("versions").path(0).path("freshness").asString())
                .isEqualTo("Stale");
    }

    @Test
    void noticesNewEndpointsImmediately() throws Exception {
        createService(443);
        register("ext");
        awaitReason("EndpointsNotFound");
        createEndpoints(false);
        awaitReason("MissingEndpoints");
        server.merge(
                "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/ext-1",
                """
                {"endpoints": [{"addresses": ["10.1.0.7"], "conditions": {"ready": true}}]}
                """);
        awaitReason("Passed");
    }

    @Test
    void proxiesToTheEndpointAddressUnderTheServiceName() throws Exception {
        createService(443);
        createEndpoints(true);
        register("ext");
        awaitReason("Passed");
        for (String path : new String[] {"/apis/ext.io/v1", "/apis/ext.io/v1/a/b?c=d"}) {
            assertThat(server.send(call("POST", path, "")))
                    .isEqualTo(
                            new ApiResponse.ExtensionServer(
                                    "10.1.0.7", 8443, "ext.default.svc", "", true));
        }
    }

    @Test
    void mergesItsResourcesAndSchemasIntoDiscovery() throws Exception {
        documents.put(
                "/openapi/v3",
                """
                {"paths": {"apis/ext.io/v1": {"serverRelativeURL": "/openapi/v3/apis/ext.io/v1?hash=1"}}}
                """);
        documents.put("/openapi/v3/apis/ext.io/v1?hash=1", "{\"openapi\": \"3.0.0\"}");
        createService(443);
        createEndpoints(true);
        register("ext");
        awaitReason("Passed");

        JsonNode version = discovered("ext.io").path("versions").path(0);
        assertThat(version.path("freshness").asString()).isEqualTo("Current");
        JsonNode bars = version.path("resources").path(0);
        assertThat(Json.text(bars, "responseKind", "kind")).isEqualTo("Bar");
        assertThat(bars.path("subresources").path(0).path("subresource").asString())
                .isEqualTo("status");
        assertThat(server.get("/apis").toString()).contains("\"ext.io/v1\"", "\"apps/v1\"");
        assertThat(Json.text(server.get("/apis/ext.io"), "preferredVersion", "version"))
                .isEqualTo("v1");
        Polling.await("the condition")
                .until(() -> server.get("/openapi/v3").path("paths").has("apis/ext.io/v1"));
        assertThat(server.get("/openapi/v3/apis/ext.io/v1").path("openapi").asString())
                .isEqualTo("3.0.0");
        assertThat(server.get("/openapi/v3").path("paths").has("apis/apps/v1")).isTrue();
    }

    @Test
    void aHangingServerDoesNotDelayOtherRequests() throws Exception {
        createService(443);
        createEndpoints(true);
        register("ext");
        awaitReason("Passed");
        hangs = true;
        server.delete("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/ext-1");
        createEndpoints(true);
        assertThat(hanging.await(1, TimeUnit.MINUTES)).as("a request hangs").isTrue();

        long begin = System.nanoTime();
        assertThat(discovered("ext.io").path("versions").path(0).path("resources")).isNotEmpty();
        assertThat(server.get("/apis").path("groups")).isNotEmpty();
        // A request that waited for that server would take five seconds.
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void registersLocalGroupVersionsAsApiServices() throws Exception {
        ObjectNode apps = server.get(API_SERVICES + "/v1.apps");
        assertThat(
                        Json.text(
                                apps,
                                "metadata",
                                "labels",
                                "kube-aggregator.kubernetes.io/automanaged"))
                .isEqualTo("onstart");
        assertThat(apps.path("spec").path("groupPriorityMinimum").asInt()).isEqualTo(17_800);
        assertThat(Json.at(apps, "status", "conditions").path(0).path("reason").asString())
                .isEqualTo("Local");
        assertThat(server.get(API_SERVICES + "/v1.").path("spec").path("version").asString())
                .isEqualTo("v1");
    }

    @Test
    void crdVersionsAreRegisteredAndRemovedWithTheCrd() throws Exception {
        String definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        new TestCrds(server).create("crontabs");
        Polling.await("the condition").until(() -> names().contains("v1.example.com"));
        server.delete(definitions + "/crontabs.example.com");
        Polling.await("the condition").until(() -> !names().contains("v1.example.com"));
        assertThat(names()).contains("v1.apps");
    }

    private String names() {
        return server.get(API_SERVICES).path("items").findValuesAsString("name").toString();
    }

    @Test
    void publishesAuthenticationConfigForExtensionServers() {
        ObjectNode map =
                server.get(
                        "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication");
        assertThat(map.path("data").path("client-ca-file").asString()).isEqualTo("PEM");
        assertThat(
                        server.get(
                                        "/apis/rbac.authorization.k8s.io/v1/namespaces/kube-system/roles/"
                                            + "extension-apiserver-authentication-reader")
                                .path("rules"))
                .hasSize(1);
    }

    @Test
    void aRejectedApiServiceDoesNotKeepOtherCrdGroupsFromGettingTheirs() {
        server.post(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                """
                {"metadata": {"name": "down"}, "webhooks": [{"name": "down.example.io",
                  "admissionReviewVersions": ["v1"], "sideEffects": "None",
                  "clientConfig": {"service": {"namespace": "default", "name": "none"}},
                  "matchConditions": [{"name": "bad", "expression": "request.name.contains('bad')"}],
                  "rules": [{"operations": ["CREATE"], "apiGroups": ["apiregistration.k8s.io"],
                             "apiVersions": ["v1"], "resources": ["apiservices"]}]}]}
                """);
        var groups = List.of("bad1.io", "bad2.io", "bad3.io", "a.io", "b.io", "c.io");

        for (var group : groups) {
            server.post(
                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                    """
                    {"metadata": {"name": "bars.%1$s"}, "spec": {"group": "%1$s", "scope": "Cluster",
                      "names": {"plural": "bars", "kind": "Bar"},
                      "versions": [{"name": "v1", "served": true, "storage": true,
                                    "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
                    """
                            .formatted(group));
        }

        for (var group : groups.subList(3, 6)) {
            Polling.await("the condition")
                    .until(() -> server.get(API_SERVICES).toString().contains("v1." + group));
        }
        assertThat(server.get(API_SERVICES).toString()).doesNotContain("v1.bad");
    }

    @Test
    void aDamagedApiServiceDoesNotKeepOthersFromBeingServed() {
        var spec =
                """
                {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": "v1.%1$s"},
                 "spec": {"group": "%1$s", "version": "v1", "groupPriorityMinimum": 1, "versionPriority": 1,
                          "service": {"namespace": "default", "name": "ext"}, "caBundle": "%2$s"}}
                """;
        server.store.put(
                "/registry/apiregistration.k8s.io/apiservices/v1.damaged.io",
                Json.bytes(Json.parse(spec.formatted("damaged.io", "A"))),
                0);

        server.post(API_SERVICES, spec.formatted("ext.io", ""));

        Polling.await("the condition")
                .until(() ->
                        server.get(API_SERVICES + "/v1.ext.io").toString().contains("Available"));
        assertThat(server.get(API_SERVICES).toString()).contains("v1.damaged.io");
    }
}
