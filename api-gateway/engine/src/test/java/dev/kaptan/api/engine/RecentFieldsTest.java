package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;

/** Validation and defaults of the fields and kinds that the releases 1.35 to 1.37 enabled. */
class RecentFieldsTest {

    private static final String TEMPLATES = "/api/v1/namespaces/default/podtemplates";
    private static final String RULES = "/apis/resource.k8s.io/v1/devicetaintrules";
    private static final String MIGRATIONS =
            "/apis/storagemigration.k8s.io/v1/storageversionmigrations";
    private static final String AUTOSCALERS =
            "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";

    @AutoClose private static final TestServer CLUSTER = new TestServer(KubernetesRelease.V1_37);

    private static TestServer.Call create(String path, String yaml) {
        return TestServer.call("POST", path, yaml).typed("application/yaml");
    }

    private static TestServer.Call patch(String path, String yaml) {
        return TestServer.call(
                        "PATCH", path, Yaml.parse(yaml.getBytes(StandardCharsets.UTF_8)).toString())
                .typed("application/merge-patch+json");
    }

    private static void assertInvalid(TestServer.Call call, String field) {
        ApiException error = CLUSTER.failure(call);
        assertThat(error.code()).isEqualTo(422);
        assertThat(error).hasMessageContaining(field + ":");
    }

    private static TestServer.Call template(String container, String spec) {
        return create(
                TEMPLATES,
                "{metadata: {generateName: t}, template: {spec: {containers: [{name: c, image: i, %s}], %s}}}"
                        .formatted(container, spec));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hostnameOverride: A_B",
                "hostnameOverride: a, hostNetwork: true",
                "hostnameOverride: a, setHostnameAsFQDN: true"
            })
    void rejectsAnInvalidHostnameOverride(String spec) {
        assertInvalid(template("", spec), "hostnameOverride");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    volumeName: none, path: f, key: K | volumeName
                    volumeName: host, path: f, key: K | volumeName
                    volumeName: dir, path: ../f, key: K | path
                    volumeName: dir, path: f, key: K=V | key
                    """)
    void rejectsAnInvalidEnvFile(String selector, String field) {
        assertInvalid(
                template(
                        "env: [{name: A, valueFrom: {fileKeyRef: {" + selector + "}}}]",
                        "volumes: [{name: dir, emptyDir: {}}, {name: host, hostPath: {path: /}}]"),
                "fileKeyRef." + field);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    clusterTrustBundle: {path: p} | clusterTrustBundle
                    clusterTrustBundle: {path: p, name: a, signerName: a.b/c} | clusterTrustBundle
                    clusterTrustBundle: {path: p, name: a, labelSelector: {}} | labelSelector
                    clusterTrustBundle: {path: ../p, name: a} | path
                    podCertificate: {signerName: a.b/c, keyType: ED25519} | podCertificate
                    podCertificate: {signerName: a.b/c, keyType: RSA1024, keyPath: k} | keyType
                    podCertificate: {signerName: c, keyType: ED25519, keyPath: k} | signerName
                    podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k, certificateChainPath: k} | projected
                    podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k, maxExpirationSeconds: 60} | maxExpirationSeconds
                    podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k, userAnnotations: {a: b}} | userAnnotations
                    """)
    void rejectsAnInvalidCertificateProjection(String source, String field) {
        assertInvalid(
                template("", "volumes: [{name: v, projected: {sources: [{" + source + "}]}}]"),
                field);
    }

    @Test
    void aDeviceTaintGetsANewTimeWhenItsEffectChanges() {
        CLUSTER.send(
                create(
                        RULES,
                        "{metadata: {name: r}, spec: {taint: {key: k, effect: None, timeAdded:"
                                + " '2020-01-01T00:00:00Z'}}}"));

        assertThat(
                        TestServer.text(
                                CLUSTER.send(patch(RULES + "/r", "{spec: {taint: {value: v}}}"))))
                .contains("2020-01-01");
        ObjectNode rule =
                TestServer.tree(
                        CLUSTER.send(patch(RULES + "/r", "{spec: {taint: {effect: NoExecute}}}")));
        assertThat(Json.text(rule, "spec", "taint", "timeAdded"))
                .isNotEmpty()
                .doesNotStartWith("2020");
        assertThat(rule.at("/metadata/generation").asInt()).isEqualTo(3);
        assertInvalid(
                patch(RULES + "/r", "{spec: {deviceSelector: {device: A_B}}}"),
                "deviceSelector.device");
        assertInvalid(
                patch(RULES + "/r", "{spec: {taint: {effect: PreferNoSchedule}}}"), "taint.effect");
    }

    @Test
    void aMigrationKeepsItsTargetAndItsOutcome() {
        String status =
                "{status: {conditions: [{type: Succeeded, status: '%s', reason: R,"
                        + " lastTransitionTime: '2020-01-01T00:00:00Z'}]}}";
        assertInvalid(create(MIGRATIONS, "{metadata: {name: m}}"), "spec.resource.resource");
        CLUSTER.send(
                create(MIGRATIONS, "{metadata: {name: m}, spec: {resource: {resource: secrets}}}"));
        CLUSTER.send(patch(MIGRATIONS + "/m/status", status.formatted("True")));

        assertInvalid(patch(MIGRATIONS + "/m", "{spec: {resource: {resource: pods}}}"), "spec");
        assertInvalid(
                patch(MIGRATIONS + "/m/status", status.formatted("False")), "status.conditions");
    }

    @Test
    void declaredFeaturesAreSorted() {
        CLUSTER.send(
                create(
                        "/api/v1/nodes",
                        "{metadata: {name: node}, status: {declaredFeatures: [A, B]}}"));

        assertInvalid(
                patch("/api/v1/nodes/node/status", "{status: {declaredFeatures: [B, A]}}"),
                "declaredFeatures[1]");
    }

    @Test
    void anExtendedResourceOfADeviceClassHasADomain() {
        assertInvalid(
                create(
                        "/apis/resource.k8s.io/v1/deviceclasses",
                        "{metadata: {name: c}, spec: {extendedResourceName: gpu}}"),
                "extendedResourceName");
    }

    @Test
    void anAutoscalerScalesToZeroOnlyByAnOutsideMetricAndOnlyIn137() {
        String autoscaler =
                "{metadata: {name: a}, spec: {minReplicas: 0, maxReplicas: 2, scaleTargetRef:"
                        + " {apiVersion: apps/v1, kind: Deployment, name: d}, metrics: [%s]}}";
        var external =
                create(
                        AUTOSCALERS,
                        autoscaler.formatted(
                                "{type: External, external: {metric: {name: q}, target: {type:"
                                        + " Value, value: 1}}}"));

        assertInvalid(create(AUTOSCALERS, autoscaler.formatted("")), "spec.metrics");
        assertThat(TestServer.tree(CLUSTER.send(external)).at("/metadata/generation").asInt())
                .isEqualTo(1);
        try (var earlier = new TestServer(KubernetesRelease.V1_36)) {
            assertThat(earlier.failure(external)).hasMessageContaining("spec.minReplicas");
        }
    }
}
