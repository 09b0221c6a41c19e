package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code pods/ephemeralcontainers} and {@code pods/resize}. */
class PodSubresourcesTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";

    private final TestServer cluster = new TestServer();

    @BeforeEach
    void fill() {
        cluster.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\":{\"name\":\"default\"}}");
        cluster.post(
                PODS,
                "{\"metadata\":{\"name\":\"web\"},\"spec\":{\"containers\":[{\"name\":\"app\",\"image\":\"a\","
                    + "\"resources\":{\"requests\":{\"cpu\":\"100m\"},\"limits\":{\"cpu\":\"200m\"}}}]}}");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String debugger(String name, String more) {
        return "{\"metadata\":{\"labels\":{\"x\":\"y\"}},\"spec\":{\"ephemeralContainers\":[{\"name\":\"%s\",\"image\":\"b\"%s}]}}"
                .formatted(name, more);
    }

    private String rejection(String part, String patch) {
        var request =
                call("PATCH", PODS + "/web/" + part, patch).typed("application/merge-patch+json");
        var failure = cluster.failure(request);
        assertThat(failure.code()).isEqualTo(422);
        return String.valueOf(failure.getMessage());
    }

    @Test
    void addsAnEphemeralContainerAndNothingElse() {
        var pod = cluster.merge(PODS + "/web/ephemeralcontainers", debugger("debug", ""));
        assertThat(Json.objectsAt(pod, "spec", "ephemeralContainers"))
                .singleElement()
                .satisfies(added ->
                        assertThat(Json.text(added, "terminationMessagePolicy")).isEqualTo("File"));
        assertThat(Json.at(pod, "metadata", "labels").isMissingNode()).isTrue();
        assertThat(Json.at(pod, "metadata", "generation").asInt()).isEqualTo(2);
    }

    @Test
    void ephemeralContainersCannotBeRemoved() {
        cluster.merge(PODS + "/web/ephemeralcontainers", debugger("debug", ""));
        assertThat(rejection("ephemeralcontainers", debugger("other", "")))
                .contains("existing ephemeral containers \"debug\" may not be removed");
        assertThat(rejection("ephemeralcontainers", debugger("debug", ",\"tty\":true")))
                .contains("existing ephemeral containers \"debug\" may not be changed");
        assertThat(rejection("ephemeralcontainers", debugger("app", "")))
                .contains("Duplicate value");
    }

    @Test
    void rejectsFieldsThatEphemeralContainersCannotHave() {
        assertThat(
                        rejection(
                                "ephemeralcontainers",
                                debugger("d", ",\"targetContainerName\":\"no\"")))
                .contains("spec.ephemeralContainers[0].targetContainerName: Not found: \"no\"");
        var resources = ",\"resources\":{\"requests\":{\"cpu\":1}}";
        assertThat(rejection("ephemeralcontainers", debugger("d", resources)))
                .contains("cannot be set for an Ephemeral Container");
    }

    private static String resize(String resources) {
        return "{\"spec\":{\"activeDeadlineSeconds\":5,\"containers\":[{\"name\":\"app\",\"image\":\"other\",\"resources\":{%s}}]}}"
                .formatted(resources);
    }

    @Test
    void resizesAndChangesNothingElse() {
        var pod =
                cluster.merge(
                        PODS + "/web/resize",
                        resize(
                                "\"requests\":{\"cpu\":\"150m\"},\"limits\":{\"cpu\":\"300m\",\"memory\":\"64Mi\"}"));
        var container = Json.objectsAt(pod, "spec", "containers").getFirst();
        assertThat(Json.text(container, "image")).isEqualTo("a");
        assertThat(Json.text(container, "resources", "limits", "cpu")).isEqualTo("300m");
        assertThat(Json.at(pod, "spec", "activeDeadlineSeconds").isMissingNode()).isTrue();
    }

    @Test
    void rejectsAResizeBeyondNodeAllocatable() {
        cluster.post(
                "/api/v1/nodes",
                "{\"metadata\":{\"name\":\"n\"},\"status\":{\"allocatable\":{\"cpu\":\"2\",\"memory\":\"1Gi\"}}}");
        cluster.post(
                PODS,
                "{\"metadata\":{\"name\":\"bound\"},\"spec\":{\"nodeName\":\"n\",\"containers\":[{\"name\":\"app\","
                    + "\"image\":\"a\",\"resources\":{\"requests\":{\"cpu\":\"1\"}}}]}}");
        cluster.merge(PODS + "/bound/resize", resize("\"requests\":{\"cpu\":\"2\"}"));
        var request =
                call(
                                "PATCH",
                                PODS + "/bound/resize",
                                resize("\"requests\":{\"cpu\":\"2500m\",\"memory\":\"2Gi\"}"))
                        .typed("application/merge-patch+json");
        var failure = cluster.failure(request);
        assertThat(failure.code()).isEqualTo(403);
        assertThat(failure.status().details().causes())
                .extracting(cause -> cause.reason())
                .containsExactly("NodeCapacity");
        assertThat(failure)
                .hasMessageContaining(
                        "node didn't have enough allocatable resources: cpu, requested: 2500,"
                                + " allocatable: 2000; memory, requested: 2147483648, allocatable:"
                                + " 1073741824");
    }

    @Test
    void rejectsUnsupportedResizes() {
        assertThat(rejection("resize", resize("\"requests\":{\"cpu\":\"100m\"}")))
                .contains("resource limits cannot be removed");
        assertThat(
                        rejection(
                                "resize",
                                resize(
                                        "\"limits\":{\"ephemeral-storage\":\"1Gi\",\"cpu\":\"200m\"}")))
                .contains("only cpu and memory resources are mutable");
        var guaranteed = "\"cpu\":\"200m\",\"memory\":\"64Mi\"";
        assertThat(
                        rejection(
                                "resize",
                                resize(
                                        "\"requests\":{%s},\"limits\":{%s}"
                                                .formatted(guaranteed, guaranteed))))
                .contains("Pod QOS Class may not change as a result of resizing");
        cluster.merge(
                PODS + "/web/status",
                "{\"status\":{\"containerStatuses\":[{\"name\":\"app\",\"image\":\"a\",\"imageID\":\"\",\"ready\":true,\"restartCount\":0,\"state\":{\"running\":{}}}]}}");
        assertThat(rejection("resize", resize("\"requests\":{\"cpu\":\"150m\"}")))
                .contains("Pod running on node without support for resize");
    }
}
