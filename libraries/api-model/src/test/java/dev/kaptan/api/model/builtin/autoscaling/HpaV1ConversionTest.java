package dev.kaptan.api.model.builtin.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

/** Tests that a read-modify-write by an {@code autoscaling/v1} client loses nothing. */
class HpaV1ConversionTest {

    private static final String METRICS =
            """
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: web, annotations: {own: "1"}}
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
              maxReplicas: 5
              behavior: {scaleDown: {stabilizationWindowSeconds: 60}}
              metrics:
              - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
              - {type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue, averageValue: 1k}}}
            """;

    private final HpaV1Conversion form = new HpaV1Conversion();

    @Test
    void keepsV2OnlyFieldsInAnnotations() {
        ObjectNode stored = SampleObjects.defaulted(METRICS);
        ObjectNode served = form.fromStored(stored);
        assertThat(served.path("apiVersion").asString()).isEqualTo("autoscaling/v1");
        assertThat(Json.at(served, "spec", "targetCPUUtilizationPercentage").asInt()).isEqualTo(60);
        assertThat(Json.at(served, "spec").has("metrics")).isFalse();
        assertThat(
                        Json.text(
                                served,
                                "metadata",
                                "annotations",
                                "autoscaling.alpha.kubernetes.io/metrics"))
                .contains("rps");
        assertThat(form.toStored(served)).isEqualTo(stored);
    }

    private static final String OLD =
            """
            apiVersion: autoscaling/v1
            kind: HorizontalPodAutoscaler
            metadata:
              name: web
              namespace: default
              annotations: {autoscaling.alpha.kubernetes.io/%s: '%s'}
            spec:
              maxReplicas: 3
              targetCPUUtilizationPercentage: %d
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
            """;

    /** Upstream and existing charts write metrics in this format. */
    @Test
    void readsMetricsInTheV1Format() {
        var memory =
                "[{\"type\":\"Resource\",\"resource\":{\"name\":\"memory\",\"targetAverageUtilization\":75}}]";
        var served = SampleObjects.defaulted(OLD.formatted("metrics", memory, 60));
        var metric = Json.objectsAt(form.toStored(served), "spec", "metrics").getLast();
        assertThat(Json.text(metric, "resource", "name")).isEqualTo("memory");
        assertThat(Json.at(metric, "resource", "target", "averageUtilization").asInt())
                .isEqualTo(75);
        assertThat(SampleObjects.validationErrors(served)).isEmpty();
    }

    @Test
    void readsCapitalizedBehaviorFields() {
        var slow =
                "{\"ScaleDown\":{\"StabilizationWindowSeconds\":60,\"Policies\":[{\"Type\":\"Pods\",\"Value\":1,\"PeriodSeconds\":60}]}}";
        var stored = form.toStored(SampleObjects.defaulted(OLD.formatted("behavior", slow, 60)));
        var rules = Json.at(stored, "spec", "behavior", "scaleDown");
        assertThat(rules.path("stabilizationWindowSeconds").asInt()).isEqualTo(60);
        assertThat(rules.path("policies").path(0).path("type").asString()).isEqualTo("Pods");
    }

    /** If stored unchanged, these values would stop every v2 client from decoding the list. */
    @ParameterizedTest
    @ValueSource(strings = {"[1]", "{}", "5", "[{\"type\":5}]", "nonsense"})
    void dropsAnnotationsThatAreNotMetricLists(String text) {
        var stored = form.toStored(SampleObjects.defaulted(OLD.formatted("metrics", text, 60)));
        assertThat(Json.objectsAt(stored, "spec", "metrics")).hasSize(1);
        assertThat(Json.at(stored, "spec", "metrics").size()).isEqualTo(1);
    }

    @Test
    void rejectsAnUnreachablePercentage() {
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(OLD.formatted("metrics", "[]", -5))))
                .contains("averageUtilization: Invalid value: -5: must be greater than 0");
    }

    @Test
    void defaultsToEightyPercent() {
        ObjectNode served =
                SampleObjects.defaulted(
                        "{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata:"
                                + " {name: web}, spec: {maxReplicas: 3, scaleTargetRef: {kind:"
                                + " Deployment, name: web}}}");
        assertThat(Json.at(served, "spec", "targetCPUUtilizationPercentage").asInt()).isEqualTo(80);
        var metric = Json.objectsAt(form.toStored(served), "spec", "metrics").getFirst();
        assertThat(CpuUtilizationMetric.percent(metric, "target")).isEqualTo(80);
    }
}
