package dev.kaptan.controller.disruption;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.pods.PodFixtures;
import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Compares PodDisruptionBudget statuses with those of upstream's disruption controller. */
@SuppressWarnings("unchecked") // the test data has this structure
class UpstreamPdbStatusTest {

    @TestFactory
    Stream<DynamicTest> statusesMatchUpstream() {
        return UpstreamTestData.cases("pdb-status.json")
                .map(row -> DynamicTest.dynamicTest(row.get("title").toString(), () -> check(row)));
    }

    private static void check(Map<String, Object> row) {
        var disrupted = new HashMap<String, String>();
        var pods = new ArrayList<Pod>();
        for (var group : (List<String>) row.get("pods")) {
            var words = group.split(" ");
            for (int i = 0; i < Integer.parseInt(words[0]); i++) {
                pods.add(pod("p" + (pods.size() + 1), words[1], words[2], disrupted));
            }
        }
        var scales = (Map<String, Integer>) row.getOrDefault("controllers", Map.of());
        var result =
                PdbStatusCalculator.compute(
                        budget(row, disrupted),
                        pods,
                        (namespace, owner) -> scale(scales, owner),
                        NOW);

        var expected = (Map<String, Object>) row.get("status");
        var gone = (List<String>) expected.getOrDefault("disruptedPods", List.of());
        var counts = new HashMap<>(expected);
        counts.remove("disruptedPods");
        var desired = UpstreamTestData.as(counts, PodDisruptionBudgetStatus.class);
        var status = result.status();
        assertThat(status.getDisruptionsAllowed()).isEqualTo(desired.getDisruptionsAllowed());
        assertThat(status.getCurrentHealthy()).isEqualTo(desired.getCurrentHealthy());
        assertThat(status.getDesiredHealthy()).isEqualTo(desired.getDesiredHealthy());
        assertThat(status.getExpectedPods()).isEqualTo(desired.getExpectedPods());
        assertThat(status.getDisruptedPods().keySet()).containsExactlyInAnyOrderElementsOf(gone);
        var condition = status.getConditions().getFirst();
        assertThat(List.of(condition.getStatus(), condition.getReason(), condition.getMessage()))
                .isEqualTo(
                        List.of(
                                desired.getConditions().getFirst().getStatus(),
                                desired.getConditions().getFirst().getReason(),
                                desired.getConditions().getFirst().getMessage()));
        assertThat(result.events())
                .extracting(each -> (each.normal() ? "Normal " : "Warning ") + each.reason())
                .isEqualTo(row.getOrDefault("events", List.of()));
    }

    private static PodDisruptionBudget budget(
            Map<String, Object> row, Map<String, String> disrupted) {
        return new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withNamespace("space")
                .withName("b")
                .endMetadata()
                .withNewSpec()
                .withMinAvailable(value(row.get("minAvailable")))
                .withMaxUnavailable(value(row.get("maxUnavailable")))
                .endSpec()
                .withNewStatus()
                .withCurrentHealthy(0)
                .withDesiredHealthy(0)
                .withExpectedPods(0)
                .withDisruptedPods(disrupted)
                .endStatus()
                .build();
    }

    private static @Nullable IntOrString value(@Nullable Object text) {
        if (text == null) {
            return null;
        }
        return text.toString().endsWith("%")
                ? new IntOrString(text.toString())
                : new IntOrString(Integer.parseInt(text.toString()));
    }

    private static Pod pod(String name, String owner, String state, Map<String, String> disrupted) {
        var pod = PodFixtures.running(name, "node");
        if (!state.equals("unready")) {
            pod = PodFixtures.ready(pod, NOW);
        }
        if (state.equals("deleting")) {
            pod = PodFixtures.terminating(pod);
        } else if (state.startsWith("evicted-")) {
            long seconds = Long.parseLong(state.substring("evicted-".length()));
            disrupted.put(name, ApiTimestamps.seconds(NOW.minusSeconds(seconds)));
        }
        if (owner.equals("-")) {
            return pod;
        }
        var parts = owner.split("/");
        var reference =
                new OwnerReferenceBuilder()
                        .withKind(parts[0])
                        .withName(parts[1])
                        .withUid(owner)
                        .withController(true)
                        .build();
        return new PodBuilder(pod)
                .editMetadata()
                .withOwnerReferences(reference)
                .endMetadata()
                .build();
    }

    private static ScaleFinder.@Nullable ControllerScale scale(
            Map<String, Integer> scales, OwnerReference owner) {
        var replicas = scales.get(owner.getUid());
        if (replicas != null) {
            return new ScaleFinder.ControllerScale(owner.getUid(), replicas);
        }
        var group = owner.getKind().equals("Job") ? "batch" : "apps";
        throw new ScaleFinder.NoScaleException(
                owner.getKind().toLowerCase(Locale.ROOT) + "s." + group);
    }
}
