package dev.kaptan.controller.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpecBuilder;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Stream;

/** Tests that maxSurge and maxUnavailable resolve to the same numbers as upstream. */
class UpstreamBoundsTest {

    @TestFactory
    Stream<DynamicTest> boundsRollouts() {
        return UpstreamTestData.cells("deployment-fenceposts.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                String.join(" ", row),
                                () -> {
                                    int replicas = Integer.parseInt(row[0]);
                                    // Unavailable Pods are capped at the replica count here;
                                    // upstream caps them later.
                                    int unavailable = Math.min(Integer.parseInt(row[4]), replicas);
                                    assertThat(bounds(replicas, row[1], row[2]))
                                            .isEqualTo(
                                                    new RolloutBounds(
                                                            Integer.parseInt(row[3]), unavailable));
                                }));
    }

    @TestFactory
    Stream<DynamicTest> roundsPercentages() {
        return UpstreamTestData.cells("int-or-percent.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                row[0] + " of " + row[1],
                                () -> {
                                    assertThat(scaled(row, true)).isEqualTo(row[2]);
                                    assertThat(scaled(row, false)).isEqualTo(row[3]);
                                }));
    }

    /**
     * Errors are compared only by their presence. The table has 10 as a string and other numbers as
     * integers.
     */
    private static String scaled(String[] row, boolean up) {
        try {
            var value =
                    row[0].matches("-?\\d")
                            ? new IntOrString(Integer.valueOf(row[0]))
                            : new IntOrString(row[0].replace("\"", ""));
            return String.valueOf(RolloutBounds.scaled(value, Integer.parseInt(row[1]), up));
        } catch (IllegalArgumentException e) {
            return row[2].startsWith("error") ? row[2] : e.toString();
        }
    }

    private static RolloutBounds bounds(int replicas, String surge, String unavailable) {
        return RolloutBounds.of(
                new DeploymentSpecBuilder()
                        .withReplicas(replicas)
                        .withNewStrategy()
                        .withType("RollingUpdate")
                        .withNewRollingUpdate()
                        .withMaxSurge(value(surge))
                        .withMaxUnavailable(value(unavailable))
                        .endRollingUpdate()
                        .endStrategy()
                        .build());
    }

    private static IntOrString value(String text) {
        return text.endsWith("%") ? new IntOrString(text) : new IntOrString(Integer.valueOf(text));
    }
}
