package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.KaptanVersion;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;

/** Servers of different releases, side by side in one JVM. */
class KubernetesReleaseTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String POLICIES =
            "/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies";
    private static final String POD =
            """
            {"metadata": {"name": "p"}, "spec": {"hostnameOverride": "other",
              "volumes": [{"name": "model", "image": {"reference": "model:1"}}],
              "initContainers": [{"name": "sidecar", "image": "i", "restartPolicy": "Always"}],
              "containers": [{"name": "c", "image": "i", "restartPolicy": "Never",
                "lifecycle": {"stopSignal": "SIGUSR1"},
                "volumeMounts": [{"name": "model", "mountPath": "/model"}]}]}}
            """;

    @AutoClose private final TestServer old = server(KubernetesRelease.V1_34);
    @AutoClose private final TestServer recent = server(KubernetesRelease.V1_36);

    private static TestServer server(KubernetesRelease release) {
        var server = new TestServer(release);
        server.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\": {\"name\": \"default\"}, \"automountServiceAccountToken\": false}");
        return server;
    }

    @Test
    void eachServerReportsItsRelease() {
        assertThat(Json.text(old.get("/version"), "gitVersion"))
                .isEqualTo("v1.34.0+kaptan." + KaptanVersion.CURRENT.text());
        assertThat(Json.text(old.get("/version"), "minCompatibilityMinor")).isEqualTo("33");
        assertThat(Json.text(recent.get("/version"), "minor")).isEqualTo("36");
    }

    @Test
    void aKindOfALaterReleaseIsNotServed() {
        assertThat(recent.get(POLICIES).path("items")).isEmpty();
        assertThat(old.failure(TestServer.call("GET", POLICIES, "")).code()).isEqualTo(404);
    }

    @Test
    void aFieldOfALaterReleaseIsUnknown() {
        String drivers = "/apis/storage.k8s.io/v1/csidrivers?fieldValidation=Strict";
        String driver =
                "{\"metadata\": {\"name\": \"d\"}, \"spec\": {\"preventPodSchedulingIfMissing\":"
                        + " true}}";

        assertThat(old.failure(TestServer.call("POST", drivers, driver)))
                .hasMessageContaining("unknown field \"spec.preventPodSchedulingIfMissing\"");
        assertThat(recent.post(drivers, driver).path("spec").has("preventPodSchedulingIfMissing"))
                .as("known, but disabled")
                .isFalse();
        assertThat(old.get("/openapi/v3/apis/storage.k8s.io/v1").toString())
                .doesNotContain("preventPodSchedulingIfMissing");
        assertThat(recent.get("/openapi/v3/apis/storage.k8s.io/v1").toString())
                .contains("preventPodSchedulingIfMissing");
    }

    @Test
    void theFieldsOfDisabledFeaturesAreDroppedSilently() {
        JsonNode spec = old.post(PODS + "?fieldValidation=Strict", POD).path("spec");

        assertThat(spec.propertyNames()).doesNotContain("hostnameOverride", "volumes");
        assertThat(spec.at("/containers/0").propertyNames())
                .doesNotContain("restartPolicy", "lifecycle", "volumeMounts");
        assertThat(spec.at("/initContainers/0/restartPolicy").asString()).isEqualTo("Always");
    }

    @Test
    void theFieldsOfEnabledFeaturesAreStored() {
        JsonNode spec = recent.post(PODS, POD).path("spec");

        assertThat(spec.propertyNames()).contains("hostnameOverride", "volumes");
        assertThat(spec.at("/containers/0").propertyNames())
                .contains("restartPolicy", "volumeMounts")
                .doesNotContain("lifecycle");
    }

    @ParameterizedTest
    @CsvSource({
        "containers, RestartAllContainers, 'restartPolicyRules[0].action: Unsupported value'",
        "initContainers, Restart, 'restartPolicyRules: Forbidden'"
    })
    void restartsOfAllContainersNeed136UnlessTheyAreStored(
            String list, String action, String error) {
        var pod =
                Json.parseObject(
                        """
                        {"metadata": {"name": "p"}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
                        """
                                .getBytes(UTF_8));
        pod.withObject("spec")
                .withArray(list)
                .add(
                        Json.parse(
                                """
                                {"name": "r", "image": "i", "restartPolicy": "Always",
                                 "restartPolicyRules": [{"action": "%s", "exitCodes": {"operator": "In", "values": [1]}}]}
                                """
                                        .formatted(action)));
        recent.post(PODS, pod.toString());

        try (var lowered = new TestServer(KubernetesRelease.V1_35, recent.store)) {
            pod.withObject("metadata").put("name", "new");
            assertThat(lowered.failure(TestServer.call("POST", PODS, pod.toString())))
                    .hasMessageContaining(error);
            var stored = lowered.merge(PODS + "/p", "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");
            assertThat(Json.text(stored, "metadata", "labels", "a")).isEqualTo("b");
        }
    }

    @Test
    void anObjectKeepsADisabledFeatureThatItAlreadyUses() {
        recent.post(PODS, POD);

        try (var lowered = new TestServer(KubernetesRelease.V1_34, recent.store)) {
            JsonNode pod =
                    lowered.merge(PODS + "/p", "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");

            assertThat(pod.path("spec").propertyNames()).contains("hostnameOverride", "volumes");
        }
    }
}
