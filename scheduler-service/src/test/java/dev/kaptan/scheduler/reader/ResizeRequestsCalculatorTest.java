package dev.kaptan.scheduler.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Pod's requests during an in-place resize. */
class ResizeRequestsCalculatorTest {

    private static Pod pod(String asks, String given, String has, String conditions) {
        return Serialization.unmarshal(
                """
                {"metadata": {"name": "web", "namespace": "default", "uid": "u"},
                 "spec": {"nodeName": "n", "containers": [
                   {"name": "app", "image": "i", "resources": {"requests": {"cpu": "%s"}}}]},
                 "status": {"conditions": [%s], "containerStatuses": [
                   {"name": "app", "allocatedResources": {"cpu": "%s"},
                    "resources": {"requests": {"cpu": "%s"}}}]}}
                """
                        .formatted(asks, conditions, given, has),
                Pod.class);
    }

    @ParameterizedTest
    @CsvSource({
        "200m, 200m, 200m, 200",
        "500m, 200m, 200m, 500", // the resize may be granted at any moment
        "100m, 100m, 300m, 300", // the resources are not released yet
        "100m, 400m, 300m, 400"
    })
    void usesTheLargestValue(String asks, String given, String has, long millis) {
        var demand = PodReader.read(pod(asks, given, has, "")).demand();
        assertThat(demand.requests().cpuMillis()).isEqualTo(millis);
    }

    @Test
    void ignoresAnInfeasibleResize() {
        var infeasible =
                "{\"type\": \"PodResizePending\", \"status\": \"True\", \"reason\":"
                        + " \"Infeasible\"}";
        var demand = PodReader.read(pod("500", "200m", "200m", infeasible)).demand();
        assertThat(demand.requests().cpuMillis()).isEqualTo(200);
    }

    @Test
    void doesNotCopyTheSpecWithoutAResize() {
        var pod = pod("200m", "200m", "200m", "");
        assertThat(ResizeRequestsCalculator.of(pod)).isSameAs(pod.getSpec());
    }
}
