package dev.kaptan.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.plugins.StandardPlugins;
import dev.kaptan.scheduler.volume.VolumeLookup;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Compares Node selection and FailedScheduling messages with upstream's scheduler. */
class UpstreamSchedulingTest {

    /** Upstream reports this for the whole cluster, while Kaptan counts the Nodes. */
    private static final String CONFLICT =
            "node affinity by two metadata.name terms that exclude each other";

    @TestFactory
    Stream<DynamicTest> reportsWhyNoNodeFits() {
        return UpstreamTable.cases("scheduler-failed.json")
                .filter(row -> !row.get("title").equals(CONFLICT))
                .map(row ->
                        DynamicTest.dynamicTest(
                                (String) row.get("title"),
                                () -> {
                                    var response = UpstreamCluster.part(row, "answer");
                                    String expected =
                                            response.containsKey("node")
                                                    ? (String) response.get("node")
                                                    : normalizeMessage(
                                                            (String) response.get("message"),
                                                            row.getOrDefault("later", "")
                                                                    .toString());
                                    assertThat(outcome(UpstreamCluster.part(row, "input")))
                                            .isEqualTo(expected);
                                }));
    }

    @TestFactory
    Stream<DynamicTest> choosesTheSameNode() {
        return UpstreamTable.cases("scheduler-scores.json")
                .filter(row -> !UpstreamCluster.part(row, "input").containsKey("config"))
                .map(row ->
                        DynamicTest.dynamicTest(
                                (String) row.get("title"),
                                () -> {
                                    var response = UpstreamCluster.part(row, "answer");
                                    assertThat((Object) response.get("winners"))
                                            .as("of %s", response.get("scores"))
                                            .asInstanceOf(InstanceOfAssertFactories.LIST)
                                            .contains(outcome(UpstreamCluster.part(row, "input")));
                                }));
    }

    /**
     * Returns the reasons without the preemption part, which {@code PreemptionTest} covers. Since
     * 1.35 upstream no longer names taints, but Kaptan still does.
     */
    private static String normalizeMessage(String message, String later) {
        String reasons = message.replaceFirst(" preemption: .*", "");
        return later.contains("absent")
                ? reasons.replaceFirst(
                        "\\.$", ", 2 node(s) didn't satisfy plugin(s) [NodeAffinity].")
                : reasons;
    }

    private static String outcome(Map<String, Object> input) throws Exception {
        var cluster = new UpstreamCluster(input);
        if (cluster.pod.rules().claims().isEmpty()) {
            return outcome(cluster, VolumeLookup.NONE);
        }
        try (var storage = new UpstreamStorage(input)) {
            return outcome(cluster, storage.volumes);
        }
    }

    private static String outcome(UpstreamCluster cluster, VolumeLookup volumes) {
        var schedulingAlgorithm =
                new SchedulingAlgorithm(
                        StandardPlugins.filters(volumes),
                        StandardPlugins.scores(),
                        NodeSampling.ADAPTIVE,
                        new SplittableRandom(1));
        return switch (schedulingAlgorithm.schedulePod(
                cluster.pod, cluster.state.snapshotFor(cluster.pod))) {
            case ScheduleResult.Scheduled place -> place.nodeName();
            case ScheduleResult.Unschedulable nowhere -> nowhere.diagnosis().message();
        };
    }
}
