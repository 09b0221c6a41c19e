package dev.kaptan.controller.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.DisruptionTargetCondition;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;

class StaleDisruptionControllerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void resetsTheConditionAfterTwoMinutesUnlessThePodIsTerminating() throws Exception {
        try (var cluster = new SimulatedCluster(START, StaleDisruptionController::new)) {
            marked(cluster, "deleted", "EvictionByEvictionAPI");
            cluster.client.resource(pod(cluster, "deleted")).delete();
            marked(cluster, "ended", "TerminationByKubelet");
            marked(cluster, "stays", "PreemptionByScheduler");

            cluster.eventually(
                    "the condition is reset",
                    () -> {
                        cluster.clock.advance(Duration.ofSeconds(10));
                        return status(cluster, "stays");
                    },
                    "False"::equals);

            var reset =
                    PodStatusQueries.condition(
                            pod(cluster, "stays"), DisruptionTargetCondition.TYPE);
            assertThat(Instant.parse(reset.getLastTransitionTime()))
                    .isAfterOrEqualTo(START.plus(Duration.ofMinutes(2)));
            assertThat(status(cluster, "deleted")).isEqualTo("True");
            assertThat(status(cluster, "ended")).isEqualTo("True");
        }
    }

    private static void marked(SimulatedCluster cluster, String name, String reason) {
        cluster.apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, finalizers: [example.com/kept]}
                spec:
                  containers: [{name: c, image: busybox}]
                """
                        .formatted(name));
        DisruptionTargetCondition.mark(
                cluster.client, pod(cluster, name), reason, "why", START.toString());
    }

    private static Pod pod(SimulatedCluster cluster, String name) {
        return cluster.client.pods().inNamespace("default").withName(name).get();
    }

    private static String status(SimulatedCluster cluster, String name) {
        return PodStatusQueries.condition(pod(cluster, name), DisruptionTargetCondition.TYPE)
                .getStatus();
    }
}
