package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Tests kinds that need engine support: multiple versions, subresources or the requesting user. */
class KindsTest {

    private static final String AUTOSCALERS =
            "/apis/autoscaling/%s/namespaces/default/horizontalpodautoscalers";
    private static final String REQUESTS =
            "/apis/certificates.k8s.io/v1/certificatesigningrequests";

    /** A Base64-encoded PEM PKCS #10 request. */
    private static final String SIGNED =
            "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIUU1IZ0NBUUF3RmpFVU1CSUdBMVVFQXd3TFkyOXVabTl5YldGdVkyVXdXVEFUQmdjcWhrak9QUUlCQmdncQpoa2pPUFFNQkJ3TkNBQVNvVURMdXgxdFhHV0hxTWFXNnZnVGRJaDJqK0JYWms5NlZnSU1wbytnTmwwWnVxQWNWCkZHclZJczZ6eWxGTzVwQlFESjZqQTR1VXBwRGRMQ0hmN2xneW9BQXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWcKT2dyZ21QeFNLMWJBQjd6Nk9rbERQR1lYWFFlYXIvSGhDZ2F4ZUpFVHlwd0NJUURBclhyNmZWbTdWSFd3WDJGSwp2TWk3L0VTNTlYc2pxMVdxMDVGdGt4VnRSUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Upstream requires neither a name nor a generateName for a LimitRange. */
    @Test
    void limitRangesWithoutANameGetOne() {
        String path = "/api/v1/namespaces/default/limitranges";
        String body = "{\"spec\":{\"limits\":[{\"type\":\"Pod\",\"max\":{\"cpu\":\"1\"}}]}}";
        String first = Json.text(cluster.post(path, body), "metadata", "name");
        String second = Json.text(cluster.post(path, body), "metadata", "name");
        assertThat(first).hasSize(36).isNotEqualTo(second);
        assertThat(cluster.get(path + "/" + first).path("kind").asString()).isEqualTo("LimitRange");
    }

    @Test
    void servesOneAutoscalerInBothVersions() {
        String v1 = AUTOSCALERS.formatted("v1");
        String v2 = AUTOSCALERS.formatted("v2");
        cluster.post(
                v1,
                "{\"metadata\":{\"name\":\"web\"},\"spec\":{\"maxReplicas\":5,\"targetCPUUtilizationPercentage\":60,"
                    + "\"scaleTargetRef\":{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}}}");
        ObjectNode newer = cluster.get(v2 + "/web");
        assertThat(newer.path("apiVersion").asString()).isEqualTo("autoscaling/v2");
        var metric = Json.objectsAt(newer, "spec", "metrics").getFirst();
        assertThat(Json.at(metric, "resource", "target", "averageUtilization").asInt())
                .isEqualTo(60);
        cluster.merge(
                v2 + "/web",
                "{\"spec\":{\"behavior\":{\"scaleDown\":{\"selectPolicy\":\"Min\"}}}}");
        cluster.merge(v1 + "/web", "{\"spec\":{\"maxReplicas\":7}}");
        assertThat(
                        Json.text(
                                cluster.get(v2 + "/web"),
                                "spec",
                                "behavior",
                                "scaleDown",
                                "selectPolicy"))
                .isEqualTo("Min");
        assertThat(Json.objectsAt(cluster.get(v1), "items")).hasSize(1);
        assertThat(cluster.get("/apis/autoscaling").path("preferredVersion").path("version"))
                .hasToString("\"v2\"");
    }

    @Test
    void recordsTheRequesterOfACertificateAndApprovesByTheSubresourceOnly() {
        String body =
                "{\"metadata\":{\"name\":\"r\"},\"spec\":{\"username\":\"root\",\"signerName\":\"example.com/s\",\"usages\":[\"client auth\"],\"request\":\"%s\"}}"
                        .formatted(SIGNED);
        var ann = User.of("ann", User.AUTHENTICATED_GROUP);
        ObjectNode created = TestServer.tree(cluster.send(call("POST", REQUESTS, body).as(ann)));
        assertThat(Json.text(created, "spec", "username")).isEqualTo("ann");
        String approved =
                "{\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\"}]}}";
        assertThat(cluster.merge(REQUESTS + "/r", approved).path("status").has("conditions"))
                .isFalse();
        assertThatThrownBy(() -> cluster.merge(REQUESTS + "/r/status", approved))
                .hasMessageContaining("updates may not add a condition");
        assertThat(
                        cluster.merge(REQUESTS + "/r/approval", approved)
                                .path("status")
                                .path("conditions"))
                .hasSize(1);
    }

    @Test
    void runsAJobUnderALabelOfItsOwn() {
        ObjectNode job =
                cluster.post(
                        "/apis/batch/v1/namespaces/default/jobs",
                        "{\"metadata\":{\"generateName\":\"j-\"},\"spec\":{\"template\":{\"spec\":{\"restartPolicy\":\"Never\",\"containers\":[{\"name\":\"c\",\"image\":\"busybox\"}]}}}}");
        String uid = Json.text(job, "metadata", "uid");
        String label = "batch.kubernetes.io/controller-uid";
        assertThat(Json.text(job, "spec", "selector", "matchLabels", label)).isEqualTo(uid);
        assertThat(
                        Json.text(
                                job,
                                "spec",
                                "template",
                                "metadata",
                                "labels",
                                "batch.kubernetes.io/job-name"))
                .isEqualTo(Json.text(job, "metadata", "name"));
    }

    /** The rows are the responses of kube-apiserver 1.34. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}        | {}        | true
                    {}        | {"a":"b"} | true
                    {"a":"b"} | {"a":"b"} | false
                    {"c":"d"} | {}        | false
                    """)
    void aJobWithoutLabelsGetsThoseOfItsPodTemplate(String own, String ofPods, boolean given) {
        String body =
                """
                {"metadata":{"generateName":"j-","labels":%s},"spec":{"template":{
                  "metadata":{"labels":%s},
                  "spec":{"restartPolicy":"Never","containers":[{"name":"c","image":"busybox"}]}}}}
                """;
        ObjectNode job =
                cluster.post("/apis/batch/v1/namespaces/default/jobs", body.formatted(own, ofPods));
        var template = Json.at(job, "spec", "template", "metadata", "labels");
        assertThat(template.has("job-name")).isTrue();
        assertThat(Json.at(job, "metadata", "labels").toString())
                .isEqualTo(given ? template.toString() : own);
    }

    @Test
    void scalesAStatefulSet() {
        String sets = "/apis/apps/v1/namespaces/default/statefulsets";
        cluster.post(
                sets,
                "{\"metadata\":{\"name\":\"db\"},\"spec\":{\"serviceName\":\"db\",\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"busybox\"}]}}}}");
        cluster.merge(sets + "/db/scale", "{\"spec\":{\"replicas\":3}}");
        assertThat(Json.at(cluster.get(sets + "/db"), "spec", "replicas").asInt()).isEqualTo(3);
        assertThat(
                        cluster.failure(
                                        call(
                                                        "PATCH",
                                                        sets + "/db",
                                                        "{\"spec\":{\"serviceName\":\"x\"}}")
                                                .typed("application/merge-patch+json"))
                                .getMessage())
                .contains("field is immutable");
    }

    @Test
    void warnsOfUnlimitedHistoryOnEveryStatefulSetWrite() {
        String sets = "/apis/apps/v1/namespaces/default/statefulsets";
        var responses =
                Stream.of(
                                call(
                                        "POST",
                                        sets,
                                        "{\"metadata\":{\"name\":\"db\"},\"spec\":{\"revisionHistoryLimit\":-1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"busybox\"}]}}}}"),
                                call(
                                                "PATCH",
                                                sets + "/db",
                                                "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}")
                                        .typed("application/merge-patch+json"),
                                call(
                                                "PATCH",
                                                sets + "/db",
                                                "{\"spec\":{\"revisionHistoryLimit\":0}}")
                                        .typed("application/merge-patch+json"))
                        .map(request -> ((ApiResponse.Document) cluster.send(request)).warnings())
                        .toList();
        var warning =
                "spec.revisionHistoryLimit: a negative value retains all historical revisions; a"
                        + " value >= 0 is recommended";
        assertThat(responses).containsExactly(List.of(warning), List.of(warning), List.of());
    }

    @Test
    void warnsAboutEndpointsForEveryVerb() {
        String endpoints = "/api/v1/namespaces/default/endpoints";
        for (Call request :
                List.of(
                        call("POST", endpoints, "{\"metadata\":{\"name\":\"a\"}}"),
                        call("GET", endpoints + "/a", ""),
                        call("GET", endpoints, ""))) {
            assertThat(((ApiResponse.Document) cluster.send(request)).warnings())
                    .containsExactly(
                            "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1"
                                    + " EndpointSlice");
        }
    }
}
