package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Tests Pod Security admission through the API. */
class PodSecurityTest {

    private static final String TEAM = "/api/v1/namespaces/team";
    private static final String PODS = TEAM + "/pods";
    private static final String VIOLATION =
            "privileged (container \"c\" must not set securityContext.privileged=true)";

    private final TestServer cluster = new TestServer();

    @BeforeEach
    void createNamespace() {
        cluster.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"team\"}}");
        cluster.post(TEAM + "/serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Call labelled(String mode, String level) {
        return call(
                        "PATCH",
                        TEAM,
                        "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/%s\":\"%s\"}}}"
                                .formatted(mode, level))
                .typed("application/merge-patch+json");
    }

    /** Sets a label, then lists to wait until the watch cache has it. */
    private List<String> label(String mode, String level) {
        cluster.get(PODS);
        var response = cluster.send(labelled(mode, level));
        cluster.get("/api/v1/namespaces");
        return warnings(response);
    }

    private static String pod(String name, boolean privileged) {
        return """
        {"metadata": {"name": "%s"}, "spec": {"containers": [
          {"name": "c", "image": "i", "securityContext": {"privileged": %s}}]}}
        """
                .formatted(name, privileged);
    }

    private static List<String> warnings(ApiResponse response) {
        return ((ApiResponse.Document) response).warnings();
    }

    @Test
    void rejectsPodsThatViolateTheNamespaceLevel() {
        cluster.post(PODS, pod("early", true));
        assertThat(label("enforce", "baseline"))
                .containsExactly(
                        "existing pods in namespace \"team\" violate the new PodSecurity enforce"
                                + " level \"baseline:latest\"",
                        "early: privileged");

        var failure = cluster.failure(call("POST", PODS, pod("late", true)));

        assertThat(failure.code()).isEqualTo(403);
        assertThat(failure)
                .hasMessage(
                        "pods \"late\" is forbidden: violates PodSecurity \"baseline:latest\": "
                                + VIOLATION);
        assertThat(warnings(cluster.send(call("POST", PODS, pod("good", false))))).isEmpty();
        cluster.merge(PODS + "/early", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}");
        cluster.merge(PODS + "/early/status", "{\"status\":{\"phase\":\"Running\"}}");
    }

    @Test
    void warnsOfWorkloadsWhosePodsWouldBeRejected() {
        label("enforce", "baseline");
        var deployment =
                """
                {"metadata": {"name": "d"}, "spec": {"selector": {"matchLabels": {"a": "b"}},
                  "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [
                    {"name": "c", "image": "i", "securityContext": {"privileged": true}}]}}}}
                """;
        var response =
                cluster.send(call("POST", "/apis/apps/v1/namespaces/team/deployments", deployment));
        assertThat(warnings(response))
                .containsExactly("would violate PodSecurity \"baseline:latest\": " + VIOLATION);
    }

    @Test
    void rejectsInvalidLabels() {
        assertThat(cluster.failure(labelled("enforce", "strict")))
                .hasMessage(
                        "Namespace \"team\" is invalid:"
                                + " metadata.labels[pod-security.kubernetes.io/enforce]: Invalid"
                                + " value: \"strict\": must be one of privileged, baseline,"
                                + " restricted");
    }
}
