package dev.kaptan.controller.statefulset;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import dev.kaptan.controller.pods.PodFixtures;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;

import java.time.Duration;

/**
 * Builds the StatefulSet {@code s} and its Pods from the descriptions in the upstream test data.
 */
final class StatefulSetFixtures {
    private StatefulSetFixtures() {}

    static StatefulSet set(int replicas, String management) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withNamespace("space")
                .withName("s")
                .withUid("uid-s")
                .withGeneration(1L)
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withPodManagementPolicy(management)
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .endUpdateStrategy()
                .endSpec()
                .build();
    }

    /** Parses a description such as {@code 2 old ready terminating}. */
    static Pod pod(String text) {
        var words = text.split(" ");
        var pod = PodFixtures.pending("s-" + words[0]);
        pod =
                switch (words[2]) {
                    case "pending" -> pod;
                    case "unready" -> PodFixtures.phase(pod, "Running");
                    case "ready" ->
                            PodFixtures.ready(
                                    PodFixtures.phase(pod, "Running"),
                                    NOW.minus(Duration.ofHours(1)));
                    case "ready-just-now" ->
                            PodFixtures.ready(PodFixtures.phase(pod, "Running"), NOW);
                    case "failed" -> PodFixtures.phase(pod, "Failed");
                    case "succeeded" -> PodFixtures.phase(pod, "Succeeded");
                    default -> throw new IllegalArgumentException(text);
                };
        pod =
                new PodBuilder(pod)
                        .editMetadata()
                        .addToLabels(StatefulSetSyncState.REVISION, words[1])
                        .endMetadata()
                        .build();
        return words.length > 3 ? PodFixtures.terminating(pod) : pod;
    }
}
