package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookCallException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Tests custom resources served in several versions; v2 splits the {@code spec.host} field of v1.
 */
class CustomVersionsTest {

    private static final String V1 = "/apis/example.com/v1/namespaces/default/crontabs";
    private static final String V2 = "/apis/example.com/v2/namespaces/default/crontabs";

    /** Produces the webhook's response to a ConversionReview. */
    private volatile UnaryOperator<ObjectNode> webhook = CustomVersionsTest::converted;

    private final Clock clock = Clock.systemUTC();
    private final TestServer cluster =
            new TestServer(
                    clock,
                    new InMemoryKeyValueStore(clock),
                    AdmissionConfig.BUILT_IN,
                    (endpoint, json, timeout) -> Json.bytes(webhook.apply(Json.parseObject(json))));
    private final TestCrds testCrds = new TestCrds(cluster);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static ObjectNode converted(ObjectNode review) {
        ObjectNode reply = Json.object();
        reply.put("kind", "ConversionReview").put("apiVersion", "apiextensions.k8s.io/v1");
        ObjectNode response = reply.putObject("response");
        response.put("uid", Json.text(review, "request", "uid"));
        response.putObject("result").put("status", "Success");
        var objects = response.putArray("convertedObjects");
        String version = Json.text(review, "request", "desiredAPIVersion");
        for (ObjectNode object : Json.objectsAt(review, "request", "objects")) {
            ObjectNode spec = Json.ensureObject(object, "spec");
            if (version.endsWith("/v2")) {
                String[] parts = spec.path("cronSpec").asString(":").split(":", 2);
                spec.removeAll().put("host", parts[0]).put("port", parts[1]);
            } else {
                String whole = spec.path("host").asString() + ":" + spec.path("port").asString();
                spec.removeAll().put("cronSpec", whole);
            }
            objects.add(object.put("apiVersion", version));
        }
        return reply;
    }

    private static ObjectNode twoVersions(boolean byWebhook) {
        ObjectNode definition = TestCrds.crd("crontabs");
        ObjectNode v2 =
                Json.parseObject(
                        """
                        {"name": "v2", "served": true, "storage": false,
                         "schema": {"openAPIV3Schema": {"type": "object", "properties": {
                          "spec": {"type": "object", "properties": {
                           "cronSpec": {"type": "string"}, "host": {"type": "string"}, "port": {"type": "string"}}}}}}}
                        """
                                .getBytes(java.nio.charset.StandardCharsets.UTF_8));
        ((tools.jackson.databind.node.ArrayNode) Json.at(definition, "spec", "versions")).add(v2);
        if (byWebhook) {
            ObjectNode conversion = Json.ensureObject(definition, "spec", "conversion");
            conversion.put("strategy", "Webhook");
            ObjectNode webhook = conversion.putObject("webhook");
            webhook.putArray("conversionReviewVersions").add("v1");
            webhook.putObject("clientConfig").put("url", "https://example.com/convert");
        }
        return definition;
    }

    private static String tab(String name, String spec) {
        return "{\"metadata\":{\"name\":\"%s\"},\"spec\":%s}".formatted(name, spec);
    }

    @Test
    void servesAllVersionsFromOneStorageVersion() {
        testCrds.serve(twoVersions(false));
        cluster.post(V2, tab("a", "{\"cronSpec\":\"x\",\"host\":\"lost\"}"));
        ObjectNode first = cluster.get(V1 + "/a");
        assertThat(Json.text(first, "apiVersion")).isEqualTo("example.com/v1");
        assertThat(first.path("spec")).hasToString("{\"cronSpec\":\"x\"}");
        assertThat(cluster.get(V2).path("items").path(0).path("apiVersion").asString())
                .isEqualTo("example.com/v2");
        assertThat(cluster.get("/apis/example.com").path("preferredVersion").path("version"))
                .hasToString("\"v2\"");
    }

    @Test
    void warnsOfADeprecatedVersion() {
        ObjectNode definition = twoVersions(false);
        Json.objectsAt(definition, "spec", "versions").getFirst().put("deprecated", true);
        testCrds.serve(definition);
        var response = (ApiResponse.Document) cluster.send(call("GET", V1, ""));
        assertThat(response.warnings())
                .containsExactly(
                        "example.com/v1 CronTab is deprecated; use example.com/v2 CronTab");
        assertThat(((ApiResponse.Document) cluster.send(call("GET", V2, ""))).warnings()).isEmpty();
    }

    @Test
    void keepsObjectsStoredInAnOlderVersion() {
        ObjectNode definition = testCrds.serve(twoVersions(false));
        cluster.post(V1, tab("a", "{\"cronSpec\":\"x\"}"));
        var versions = Json.objectsAt(definition, "spec", "versions");
        versions.getFirst().put("storage", false);
        versions.getLast().put("storage", true);
        ObjectNode changed =
                cluster.merge(
                        TestCrds.PATH + "/crontabs.example.com",
                        "{\"spec\":" + definition.path("spec") + "}");
        assertThat(Json.at(changed, "status", "storedVersions")).hasToString("[\"v1\",\"v2\"]");
        cluster.post(V1, tab("b", "{\"cronSpec\":\"y\"}"));
        assertThat(cluster.get(V1).path("items")).hasSize(2);
        assertThat(cluster.get(V2).path("items").findValuesAsString("apiVersion"))
                .contains("example.com/v2")
                .doesNotContain("example.com/v1/");
    }

    @Test
    void anApplyFailsWhileAFieldManagerRefersToARemovedVersion() {
        testCrds.serve(twoVersions(false));
        cluster.post(V2, tab("a", "{\"cronSpec\":\"x\"}"));
        String versions = TestCrds.crd("crontabs").path("spec").path("versions").toString();
        cluster.merge(
                TestCrds.PATH + "/crontabs.example.com",
                "{\"spec\":{\"versions\":" + versions + "}}");
        testCrds.awaitCode(V2, 404);

        String config = "{apiVersion: example.com/v1, kind: CronTab, metadata: {name: a}}";
        assertThat(
                        cluster.failure(
                                call("PATCH", V1 + "/a?fieldManager=m", config)
                                        .typed("application/apply-patch+yaml")))
                .hasMessage("request to convert CR to an invalid group/version: example.com/v2");
    }

    @Test
    void aWriteKeepsTheFieldManagersOfAVersionThatIsNoLongerServed() {
        ObjectNode definition = testCrds.serve(twoVersions(false));
        cluster.post(V2, tab("a", "{\"cronSpec\":\"x\"}"));
        Json.objectsAt(definition, "spec", "versions").getLast().put("served", false);
        cluster.merge(
                TestCrds.PATH + "/crontabs.example.com",
                "{\"spec\":" + definition.path("spec") + "}");
        testCrds.awaitCode(V2, 404);

        ObjectNode labeled = cluster.merge(V1 + "/a", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}");

        assertThat(labeled.at("/metadata/managedFields").findValuesAsString("apiVersion"))
                .containsExactlyInAnyOrder("example.com/v1", "example.com/v2");
    }

    @Test
    void callsTheConversionWebhookForOtherVersions() throws Exception {
        testCrds.serve(twoVersions(true));
        try (var watch = new BackgroundWatch(cluster, V2 + "?watch=1", "application/json")) {
            cluster.post(V1, tab("a", "{\"cronSpec\":\"h:1\"}"));
            assertThat(watch.next().path("object").path("spec"))
                    .hasToString("{\"host\":\"h\",\"port\":\"1\"}");
        }
        cluster.merge(V2 + "/a", "{\"spec\":{\"port\":\"2\"}}");
        assertThat(cluster.get(V1 + "/a").path("spec")).hasToString("{\"cronSpec\":\"h:2\"}");
        assertThat(cluster.get(V2).path("items").path(0).path("spec").path("port"))
                .hasToString("\"2\"");
    }

    /** Cluster API compares dry runs to decide whether an object needs a change. */
    @Test
    void aWriteAndItsDryRunRespondWithWhatSurvivesTheStorageVersion() {
        testCrds.serve(twoVersions(true));
        String body = tab("a", "{\"cronSpec\":\"lost\",\"host\":\"h\",\"port\":\"1\"}");
        String patch = "{\"spec\":{\"cronSpec\":\"lost\"}}";
        assertThat(
                        List.of(
                                cluster.post(V2 + "?dryRun=All", body),
                                cluster.post(V2, body),
                                cluster.merge(V2 + "/a?dryRun=All", patch),
                                cluster.merge(V2 + "/a", patch)))
                .allSatisfy(response ->
                        assertThat(response.path("spec"))
                                .hasToString("{\"host\":\"h\",\"port\":\"1\"}"));
    }

    @Test
    void reportsConversionWebhookErrorsToClients() {
        testCrds.serve(twoVersions(true));
        cluster.post(V1, tab("a", "{\"cronSpec\":\"h:1\"}"));
        webhook =
                review -> {
                    throw new WebhookCallException("timed out");
                };
        assertThat(failure(V2 + "/a"))
                .isEqualTo(
                        "500 conversion webhook for example.com/v1, Kind=CronTab failed: timed"
                                + " out");
        webhook = review -> Json.object().put("kind", "Nonsense");
        assertThat(failure(V2))
                .contains("expected webhook response of apiextensions.k8s.io/v1, Kind=Conversion");
        webhook =
                review -> {
                    ObjectNode response = converted(review);
                    Json.ensureObject(response, "response").putArray("convertedObjects");
                    return response;
                };
        assertThat(failure(V2 + "/a")).contains("returned 0 objects, expected 1");
        webhook =
                review -> {
                    ObjectNode response = converted(review);
                    response.findParents("metadata")
                            .forEach(each ->
                                    Json.ensureObject((ObjectNode) each, "metadata")
                                            .put("uid", "x"));
                    return response;
                };
        assertThat(failure(V2 + "/a")).contains("index 0: must have the same UID");
        assertThat(cluster.get(V1 + "/a").path("spec")).hasToString("{\"cronSpec\":\"h:1\"}");
    }

    private String failure(String path) {
        ApiException failure = cluster.failure(call("GET", path, ""));
        return failure.code() + " " + failure.getMessage();
    }
}
