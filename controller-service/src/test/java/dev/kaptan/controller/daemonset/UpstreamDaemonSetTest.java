package dev.kaptan.controller.daemonset;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.pods.PodFixtures;
import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares the plans with those recorded from upstream's DaemonSet controller. */
@SuppressWarnings("unchecked") // the test data has this structure
class UpstreamDaemonSetTest {

    @TestFactory
    Stream<DynamicTest> nodeEligibilityMatchesUpstream() {
        return UpstreamTestData.cells("daemonset-nodes.tsv")
                .map(cells ->
                        DynamicTest.dynamicTest(
                                cells[0],
                                () -> {
                                    var node =
                                            new NodeBuilder(
                                                            UpstreamTestData.as(
                                                                    UpstreamTestData.json(cells[1]),
                                                                    Node.class))
                                                    .editOrNewMetadata()
                                                    .withName("x")
                                                    .endMetadata()
                                                    .build();
                                    var template =
                                            UpstreamTestData.as(
                                                    UpstreamTestData.json(cells[2]), PodSpec.class);
                                    var set =
                                            new DaemonSetBuilder(set(null, null))
                                                    .editSpec()
                                                    .editTemplate()
                                                    .withSpec(template)
                                                    .endTemplate()
                                                    .endSpec()
                                                    .build();
                                    var eligibility = NodeEligibility.of(set, node);
                                    assertThat(eligibility == NodeEligibility.SHOULD_RUN)
                                            .isEqualTo(cells[3].equals("true"));
                                    assertThat(eligibility != NodeEligibility.SHOULD_NOT_RUN)
                                            .isEqualTo(cells[4].equals("true"));
                                }));
    }

    @TestFactory
    Stream<DynamicTest> syncsMatchUpstream() {
        return UpstreamTestData.cases("daemonset-next.json")
                .map(row ->
                        DynamicTest.dynamicTest(row.get("title").toString(), () -> checkSync(row)));
    }

    private static void checkSync(Map<String, Object> row) {
        var set = set((String) row.get("maxUnavailable"), (String) row.get("maxSurge"));
        set.getSpec().setMinReadySeconds((Integer) row.get("minReadySeconds"));
        var nodes =
                Arrays.stream(row.get("nodes").toString().split(" "))
                        .map(UpstreamDaemonSetTest::node)
                        .toList();
        var pods =
                ((List<String>) row.get("pods")).stream().map(UpstreamDaemonSetTest::pod).toList();
        var plan = DaemonSetPlanner.plan(DaemonSetSnapshot.of(set, nodes, pods, "new", NOW));
        check(
                plan.delete().stream().map(pod -> pod.getMetadata().getName()).toList(),
                (List<String>) row.get("deletes"),
                deletesFurther(row));
        check(
                plan.createOn(),
                (List<String>) row.get("createsOn"),
                (String) row.get("createsFurther"));
    }

    /**
     * Where upstream versions differ, the later one applies: it respects {@code maxUnavailable}.
     */
    private static @Nullable String deletesFurther(Map<String, Object> row) {
        return "none".equals(row.get("deletesFurtherIn137"))
                ? null
                : (String) row.get("deletesFurther");
    }

    /** For {@code 2 of a b c}, any two are accepted. */
    private static void check(List<String> done, List<String> desired, @Nullable String further) {
        assertThat(done).containsAll(desired);
        var more = new HashSet<>(done);
        desired.forEach(more::remove);
        if (further == null) {
            assertThat(more).isEmpty();
            return;
        }
        var words = new ArrayList<>(List.of(further.split(" ")));
        assertThat(more).hasSize(Integer.parseInt(words.getFirst())).isSubsetOf(words);
    }

    static Node node(String name) {
        return new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
    }

    /** Parses a description such as {@code a old ready young}. */
    static Pod pod(String text) {
        var words = new ArrayList<>(List.of(text.split(" ")));
        boolean young = words.remove("young");
        var name = words.get(0) + "-" + words.get(1) + (young ? "2" : "");
        var pod = PodFixtures.running(name, words.get(0));
        pod =
                switch (words.get(2)) {
                    case "unready" -> pod;
                    case "ready" -> PodFixtures.ready(pod, NOW.minus(Duration.ofHours(1)));
                    case "ready-just-now" -> PodFixtures.ready(pod, NOW);
                    case "failed" -> PodFixtures.phase(pod, "Failed");
                    case "succeeded" -> PodFixtures.phase(pod, "Succeeded");
                    default -> throw new IllegalArgumentException(text);
                };
        pod =
                new PodBuilder(pod)
                        .editMetadata()
                        .withCreationTimestamp(
                                ApiTimestamps.seconds(young ? NOW : NOW.minusSeconds(9)))
                        .addToLabels(DaemonPodFactory.HASH, words.get(1))
                        .endMetadata()
                        .build();
        return words.size() > 3 ? PodFixtures.terminating(pod) : pod;
    }

    static DaemonSet set(@Nullable String maxUnavailable, @Nullable String maxSurge) {
        return new DaemonSetBuilder()
                .withNewMetadata()
                .withNamespace("space")
                .withName("d")
                .withUid("uid-d")
                .endMetadata()
                .withNewSpec()
                .withNewTemplate()
                .withNewSpec()
                .endSpec()
                .endTemplate()
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withMaxUnavailable(value(maxUnavailable))
                .withMaxSurge(value(maxSurge))
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .build();
    }

    private static @Nullable IntOrString value(@Nullable String text) {
        if (text == null) {
            return null;
        }
        return text.endsWith("%") ? new IntOrString(text) : new IntOrString(Integer.parseInt(text));
    }
}
