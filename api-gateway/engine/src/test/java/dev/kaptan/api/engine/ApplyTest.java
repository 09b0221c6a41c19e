package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;
import static dev.kaptan.api.engine.TestServer.code;
import static dev.kaptan.api.engine.TestServer.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

class ApplyTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps/";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments/";
    private static final String PODS = "/api/v1/namespaces/default/pods/";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Call apply(String path, String manager, String body) {
        return call("PATCH", path + "?fieldManager=" + manager, body)
                .typed("application/apply-patch+yaml");
    }

    private static String map(String name, String data) {
        return "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s}}"
                .formatted(name, data);
    }

    private static String deployment(String spec) {
        return """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          %s
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: web, image: nginx}]}
        """
                .formatted(spec);
    }

    private static List<String> managers(JsonNode object) {
        return Json.objectsAt(object, "metadata", "managedFields").stream()
                .map(entry ->
                        entry.path("manager").asString() + " " + entry.path("operation").asString())
                .toList();
    }

    @Test
    void acceptsNullManagedFields() {
        var response =
                cluster.send(apply(MAPS + "a", "one", map("a, managedFields: null", "x: '1'")));

        assertThat(managers(tree(response))).containsExactly("one Apply");
    }

    private static String scale(int replicas) {
        return "{apiVersion: autoscaling/v1, kind: Scale, metadata: {name: web}, spec: {replicas: %d}}"
                .formatted(replicas);
    }

    @Test
    void appliesAScaleToTheReplicasOfItsObject() {
        String scale = DEPLOYMENTS + "web/scale";
        assertThat(cluster.failure(apply(scale, "scaler", scale(3))).code()).isEqualTo(404);
        cluster.send(apply(DEPLOYMENTS + "web", "owner", deployment("replicas: 2")));

        assertThat(cluster.failure(apply(scale, "scaler", scale(0))))
                .hasMessage(
                        "Apply failed with 1 conflict: conflict with \"owner\": .spec.replicas");
        ObjectNode response = tree(cluster.send(apply(scale, "scaler&force=true", scale(0))));

        assertThat(Json.text(response, "kind")).isEqualTo("Scale");
        assertThat(Json.at(cluster.get(DEPLOYMENTS + "web"), "spec", "replicas").asInt(1)).isZero();
        assertThat(cluster.failure(apply(DEPLOYMENTS + "web", "owner", deployment("replicas: 2"))))
                .hasMessageEndingWith(
                        "conflict with \"scaler\" with subresource \"scale\": .spec.replicas");

        cluster.send(
                apply(
                        scale,
                        "scaler",
                        "{apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 4}}"));
        assertThat(Json.at(cluster.get(DEPLOYMENTS + "web"), "spec", "replicas").asInt())
                .isEqualTo(4);
    }

    @Test
    void createsMissingObjectsAndKeepsOtherManagersFields() {
        var created = cluster.send(apply(MAPS + "a", "one", map("a", "x: '1'")));
        assertThat(code(created)).isEqualTo(201);
        cluster.send(apply(MAPS + "a", "two", map("a", "k: '2'")));
        ObjectNode third = tree(cluster.send(apply(MAPS + "a", "one", map("a", "z: '3'"))));
        assertThat(third.path("data")).hasToString("{\"k\":\"2\",\"z\":\"3\"}");
        assertThat(managers(third)).containsExactlyInAnyOrder("one Apply", "two Apply");
    }

    @Test
    void conflictsWithOtherManagersUnlessForced() {
        cluster.send(apply(DEPLOYMENTS + "web", "helm", deployment("replicas: 3")));
        cluster.merge(DEPLOYMENTS + "web/scale?fieldManager=hpa", "{\"spec\":{\"replicas\":5}}");
        Call again = apply(DEPLOYMENTS + "web", "helm", deployment("replicas: 3"));
        ApiException conflict = cluster.failure(again);
        assertThat(conflict.code()).isEqualTo(409);
        assertThat(conflict)
                .hasMessage(
                        "Apply failed with 1 conflict: conflict with \"hpa\" with subresource"
                                + " \"scale\" using apps/v1: .spec.replicas");
        ObjectNode without =
                tree(cluster.send(apply(DEPLOYMENTS + "web", "helm", deployment("paused: false"))));
        assertThat(Json.at(without, "spec", "replicas").asInt()).isEqualTo(5);
        var forced =
                cluster.send(
                        apply(DEPLOYMENTS + "web", "helm&force=true", deployment("replicas: 3")));
        assertThat(Json.at(tree(forced), "spec", "replicas").asInt()).isEqualTo(3);
    }

    @Test
    void skipsTheWriteWhenNothingChanges() {
        ObjectNode first =
                tree(cluster.send(apply(DEPLOYMENTS + "web", "a", deployment("replicas: 2"))));
        ObjectNode second =
                tree(cluster.send(apply(DEPLOYMENTS + "web", "a", deployment("replicas: 2"))));
        assertThat(second).isEqualTo(first);
        ObjectNode patched = cluster.merge(DEPLOYMENTS + "web", "{\"spec\":{\"replicas\":2}}");
        assertThat(patched).isEqualTo(first);
    }

    @Test
    void fieldsAddedByAdmissionHaveNoOwner() {
        cluster.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\":{\"name\":\"default\"}}");
        ObjectNode pod =
                tree(
                        cluster.send(
                                apply(
                                        PODS + "p",
                                        "a",
                                        "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec:"
                                                + " {containers: [{name: c, image: busybox}]}}")));
        assertThat(pod.path("spec").path("volumes")).hasSize(1);
        assertThat(pod.path("metadata").path("managedFields").toString())
                .contains("f:containers")
                .doesNotContain("f:volumes", "f:tolerations", "f:restartPolicy");
    }

    @Test
    void derivesTheManagerNameFromTheUserAgent() {
        ObjectNode created =
                cluster.post(
                        "/api/v1/namespaces/default/configmaps",
                        "{\"metadata\":{\"name\":\"a\"},\"data\":{\"k\":\"v\"}}");
        assertThat(managers(created)).containsExactly("test Update");
        assertThat(Json.objectsAt(created, "metadata", "managedFields").getFirst().path("fieldsV1"))
                .hasToString("{\"f:data\":{\".\":{},\"f:k\":{}}}");
    }

    @Test
    void tracksStatusOwnershipBySubresource() {
        cluster.send(apply(DEPLOYMENTS + "web", "a", deployment("replicas: 2")));
        String status =
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {replicas:"
                        + " 2}}";
        ObjectNode written = tree(cluster.send(apply(DEPLOYMENTS + "web/status", "c", status)));
        assertThat(Json.at(written, "status", "replicas").asInt()).isEqualTo(2);
        ObjectNode entry =
                Json.objectsAt(written, "metadata", "managedFields").stream()
                        .filter(each -> each.path("manager").asString().equals("c"))
                        .findFirst()
                        .orElseThrow();
        assertThat(entry.path("subresource").asString()).isEqualTo("status");
        assertThat(entry.path("fieldsV1")).hasToString("{\"f:status\":{\"f:replicas\":{}}}");
    }

    @Test
    void createsNothingThroughASubresource() {
        String body = "{apiVersion: v1, kind: Namespace, metadata: {name: a}}";
        ApiException missing = cluster.failure(apply("/api/v1/namespaces/a/status", "m", body));
        assertThat(missing).hasMessage("namespaces \"a\" not found");
        assertThat(missing.code()).isEqualTo(404);
    }

    @Test
    void reportsInvalidApplyRequests() {
        assertThat(
                        cluster.failure(
                                call("PATCH", MAPS + "a", map("a", ""))
                                        .typed("application/apply-patch+yaml")))
                .hasMessageContaining("fieldManager: Required value: is required for apply patch");
        assertThat(cluster.failure(apply(MAPS + "a", "m", map("b", ""))).code()).isEqualTo(400);
        assertThat(cluster.failure(apply(MAPS + "a", "m", "{a: ")).code()).isEqualTo(400);
        ApiException unknown =
                cluster.failure(
                        apply(
                                MAPS + "a",
                                "m",
                                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, date:"
                                        + " {}}"));
        assertThat(unknown)
                .hasMessage(
                        "failed to create typed patch object (/a; /v1, Kind=ConfigMap):"
                                + " .date: field not declared in schema");
    }

    @Test
    void keepsManagersAcrossAutoscalerVersions() {
        String path = "/apis/autoscaling/%s/namespaces/default/horizontalpodautoscalers/web";
        String spec =
                "{maxReplicas: %d, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name:"
                        + " web}}";
        String body =
                "{apiVersion: autoscaling/%s, kind: HorizontalPodAutoscaler, metadata: {name: web},"
                        + " spec: %s}";
        cluster.send(apply(path.formatted("v2"), "new", body.formatted("v2", spec.formatted(5))));
        ApiException conflict =
                cluster.failure(
                        apply(
                                path.formatted("v1"),
                                "old",
                                body.formatted("v1", spec.formatted(7))));
        assertThat(conflict).hasMessageContaining("conflict with \"new\": .spec.maxReplicas");
    }
}
