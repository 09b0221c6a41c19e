package dev.kaptan.api.model.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

class ResourceClaimQuotaEvaluatorTest {

    private record OneClass() implements ClaimSurroundings {
        @Override
        public List<ObjectNode> deviceClasses() {
            return List.of(
                    (ObjectNode)
                            Json.parse(
                                    """
                                    {"metadata": {"name": "gpu"}, "spec": {"extendedResourceName": "example.com/gpu"}}
                                    """));
        }

        @Override
        public List<ObjectNode> claims(String namespace) {
            return List.of();
        }

        @Override
        public ObjectNode pod(String namespace, String name) {
            return null;
        }
    }

    /** Only one alternative is allocated, so the largest counts for each class. */
    @Test
    void countsTheMaximumDevicesPerClassThatAClaimCanGet() {
        var claim =
                (ObjectNode)
                        Json.parse(
                                """
                                {"spec": {"devices": {"requests": [
                                  {"name": "a", "exactly": {"deviceClassName": "gpu", "allocationMode": "ExactCount", "count": 2}},
                                  {"name": "b", "exactly": {"deviceClassName": "nic", "allocationMode": "All"}},
                                  {"name": "c", "firstAvailable": [
                                    {"name": "x", "deviceClassName": "gpu", "allocationMode": "ExactCount", "count": 1},
                                    {"name": "y", "deviceClassName": "gpu", "allocationMode": "ExactCount", "count": 4},
                                    {"name": "z", "deviceClassName": "cpu", "allocationMode": "ExactCount", "count": 3}]}]}}}
                                """);
        var evaluator = QuotaEvaluator.of("resource.k8s.io", "resourceclaims", new OneClass());
        var expected =
                ResourceAmounts.of(
                        Json.parse(
                                """
                                {"count/resourceclaims.resource.k8s.io": "1", "gpu.deviceclass.resource.k8s.io/devices": "6",
                                 "nic.deviceclass.resource.k8s.io/devices": "32", "cpu.deviceclass.resource.k8s.io/devices": "3",
                                 "requests.example.com/gpu": "6", "requests.deviceclass.resource.kubernetes.io/gpu": "6"}
                                """));
        assertThat(evaluator.usage(claim, Instant.EPOCH)).isEqualTo(expected);
        assertThat(expected.names()).allMatch(evaluator::matchesResource);
    }
}
