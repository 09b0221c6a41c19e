package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

/** Tests the operations on custom resources and their discovery. */
class CustomKindsTest {

    private static final String TABS = "/apis/example.com/v1/namespaces/default/crontabs";
    private static final String TAB =
            "{\"apiVersion\":\"example.com/v1\",\"kind\":\"CronTab\",\"metadata\":{\"name\":\"a\"},"
                    + "\"spec\":{\"cronSpec\":\"x\",\"replicas\":2}}";

    private final TestServer cluster = new TestServer();
    private final TestCrds testCrds = new TestCrds(cluster);

    @BeforeEach
    void createCrd() {
        ObjectNode definition = TestCrds.crd("crontabs");
        ObjectNode version = Json.objectsAt(definition, "spec", "versions").getFirst();
        version.putArray("selectableFields").addObject().put("jsonPath", ".spec.cronSpec");
        version.putArray("additionalPrinterColumns")
                .addObject()
                .put("name", "Spec")
                .put("type", "string")
                .put("jsonPath", ".spec.cronSpec");
        ObjectNode names = Json.ensureObject(definition, "spec", "names");
        names.putArray("shortNames").add("ct");
        names.putArray("categories").add("all");
        testCrds.serve(definition);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Call patch(String path, String type, String body) {
        return call("PATCH", path, body).typed("application/" + type);
    }

    @Test
    void acceptsEveryPatchTypeExceptStrategicMerge() {
        ObjectNode created = cluster.post(TABS, TAB);
        assertThat(generation(created)).isEqualTo(1);
        ObjectNode merged = cluster.merge(TABS + "/a", "{\"spec\":{\"replicas\":3}}");
        assertThat(generation(merged)).isEqualTo(2);
        cluster.send(
                patch(
                        TABS + "/a",
                        "json-patch+json",
                        "[{\"op\":\"replace\",\"path\":\"/spec/cronSpec\",\"value\":\"y\"}]"));
        assertThat(cluster.get(TABS + "/a").path("spec"))
                .hasToString("{\"cronSpec\":\"y\",\"replicas\":3}");
        var rejected = cluster.failure(patch(TABS + "/a", "strategic-merge-patch+json", "{}"));
        assertThat(rejected.code()).isEqualTo(415);
        assertThat(rejected).hasMessageContaining("application/merge-patch+json");
        assertThat(rejected.getMessage()).doesNotContain("strategic");
    }

    @Test
    void forbidsCreatesWhileTheCrdTerminates() {
        cluster.post(TABS, TAB);
        cluster.merge(TABS + "/a", "{\"metadata\":{\"finalizers\":[\"example.com/held\"]}}");
        cluster.send(
                call(
                        "DELETE",
                        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/crontabs.example.com",
                        ""));
        Polling.await("the deletion of its objects")
                .until(() -> cluster.get(TABS + "/a").path("metadata").has("deletionTimestamp"));

        var rejected = cluster.failure(call("POST", TABS, TAB.replace("\"a\"", "\"b\"")));

        assertThat(rejected.code()).isEqualTo(403);
        assertThat(rejected)
                .hasMessageEndingWith(
                        "create not allowed while custom resource definition is terminating");
    }

    private static int generation(ObjectNode object) {
        return Json.at(object, "metadata", "generation").asInt();
    }

    @Test
    void supportsServerSideApply() {
        String path = TABS + "/a?fieldManager=me";
        assertThat(TestServer.code(cluster.send(patch(path, "apply-patch+yaml", TAB))))
                .isEqualTo(201);
        ObjectNode again =
                TestServer.tree(
                        cluster.send(
                                patch(path, "apply-patch+yaml", TAB.replace("\"x\"", "\"z\""))));
        assertThat(Json.text(again, "spec", "cronSpec")).isEqualTo("z");
        assertThat(Json.at(again, "metadata", "managedFields")).hasSize(1);
        String other = TABS + "/a?fieldManager=other";
        assertThat(cluster.failure(patch(other, "apply-patch+yaml", TAB)).code()).isEqualTo(409);
    }

    @Test
    void updatesStatusAndSpecSeparately() {
        cluster.post(TABS, TAB);
        ObjectNode status =
                cluster.merge(
                        TABS + "/a/status",
                        "{\"metadata\":{\"labels\":{\"l\":\"1\"}},\"spec\":{\"replicas\":9},"
                                + "\"status\":{\"replicas\":1,\"labelSelector\":\"app=a\"}}");
        assertThat(Json.at(status, "spec", "replicas").asInt()).isEqualTo(2);
        assertThat(Json.at(status, "status", "replicas").asInt()).isEqualTo(1);
        assertThat(Json.at(status, "metadata").has("labels")).isFalse();
        assertThat(generation(status)).isEqualTo(1);
        ObjectNode scale = cluster.get(TABS + "/a/scale");
        assertThat(Json.text(scale, "status", "selector")).isEqualTo("app=a");
        // Unlike the object, its Scale may be replaced without a resourceVersion.
        cluster.put(
                TABS + "/a/scale",
                Json.parse("{\"metadata\":{\"name\":\"a\"},\"spec\":{\"replicas\":5}}"));
        cluster.merge(TABS + "/a/scale", "{\"spec\":{\"replicas\":5}}");
        assertThat(Json.at(cluster.get(TABS + "/a"), "spec", "replicas").asInt()).isEqualTo(5);
    }

    @Test
    void selectsByLabelsAndDeclaredFields() {
        cluster.post(TABS, TAB);
        cluster.post(TABS, TAB.replace("\"a\"", "\"b\"").replace("\"x\"", "\"y\""));
        assertThat(cluster.get(TABS + "?fieldSelector=spec.cronSpec%3Dy").path("items")).hasSize(1);
        var rejected = cluster.failure(call("GET", TABS + "?fieldSelector=spec.replicas%3D2", ""));
        assertThat(rejected.code()).isEqualTo(400);
        cluster.send(call("DELETE", TABS + "?fieldSelector=spec.cronSpec%3Dy", ""));
        assertThat(cluster.get(TABS).path("items")).hasSize(1);
    }

    @Test
    void showsTheDeclaredColumns() {
        cluster.post(TABS, TAB);
        ObjectNode table =
                TestServer.tree(
                        cluster.send(
                                call("GET", TABS, "")
                                        .accepting(
                                                "application/json;as=Table;v=v1;g=meta.k8s.io")));
        assertThat(table.path("columnDefinitions").findValuesAsString("name"))
                .containsExactly("Name", "Spec");
        assertThat(Json.objectsAt(table, "rows").getFirst().path("cells"))
                .hasToString("[\"a\",\"x\"]");
    }

    @Test
    void appearsInAndDisappearsFromApiDescriptions() {
        ObjectNode resources = cluster.get("/apis/example.com/v1");
        assertThat(resources.path("resources").findValuesAsString("name"))
                .containsExactly("crontabs", "crontabs/status", "crontabs/scale");
        assertThat(resources.toString()).contains("\"shortNames\":[\"ct\"]");
        String hash = cluster.get("/openapi/v3").path("paths").toString();
        assertThat(cluster.get("/openapi/v3/apis/example.com/v1").path("components").toString())
                .contains("com.example.v1.CronTab", "When it runs.");
        assertThat(cluster.get("/openapi/v2").path("definitions").path("com.example.v1.CronTab"))
                .hasToString(
                        cluster.get("/openapi/v2")
                                .path("definitions")
                                .path("com.example.v1.CronTab")
                                .toString())
                .isNotEmpty();
        assertThat(cluster.get("/openapi/v3/apis/example.com/v1").path("paths").toString())
                .contains("application/merge-patch+json")
                .doesNotContain("strategic-merge-patch");
        cluster.delete(TestCrds.PATH + "/crontabs.example.com");
        testCrds.awaitCode("/apis/example.com", 404);
        assertThat(cluster.get("/openapi/v3").path("paths").toString())
                .isNotEqualTo(hash)
                .doesNotContain("example.com");
        assertThat(cluster.get("/openapi/v2").toString()).doesNotContain("com.example.v1.CronTab");
    }
}
