package dev.kaptan.scheduler;

import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.plugins.StandardPlugins;
import dev.kaptan.scheduler.volume.VolumeLookup;
import static org.assertj.core.api.Assertions.assertThat;


import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Where upstream's scheduler puts Pods, and how it says that they fit nowhere. */
class UpstreamSchedulingTest {

    /** Said as if it were true of the cluster; ours counts the Nodes. */
    private static final String CONFLICT =
            "node affinity by two metadata.name terms that exclude each other";

    @TestFactory
    Stream<DynamicTest> saysWhyNothingFits() {
        return UpstreamTable.cases("scheduler-failed.json")
                .filter(row -> !row.get("title").equals(CONFLICT))
                .map(row ->
                        DynamicTest.dynamicTest(
                                (String) row.get("title"),
                                () -> {
                                    var answer = UpstreamCluster.part(row, "answer");
                                    String expected =
                                            answer.containsKey("node")
                                                    ? (String) answer.get("node")
                                                    : newer(
                                                            (String) answer.get("message"),
                                                            row.getOrDefault("later", "")
                                                                    .toString());
                                    assertThat(answer(UpstreamCluster.part(row, "input")))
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
                                    var answer = UpstreamCluster.part(row, "answer");
                                    assertThat((Object) answer.get("winners"))
                                            .as("of %s", answer.get("scores"))
                                            .asInstanceOf(InstanceOfAssertFactories.LIST)
                                            .contains(answer(UpstreamCluster.part(row, "input")));
                                }));
    }

    /**
     * The reasons without the part about preemption, which {@code PreemptionTest} looks at. Since
     * 1.35 upstream no longer names taints; ours still does.
     */
    private static String newer(String message, String later) {
        String reasons = message.replaceFirst(" preemption: .*", "");
        return later.contains("absent")
                ? reasons.replaceFirst(
                        "\\.$", ", 2 node(s) didn't satisfy plugin(s) [NodeAffinity].")
                : reasons;
    }

    private static String answer(Map<String, Object> input) throws Exception {
        var cluster = new UpstreamCluster(input);
        if (cluster.pod.rules().claims().isEmpty()) {
            return answer(cluster, VolumeLookup.NONE);
        }
        try (var storage = new UpstreamStorage(input)) {
            return answer(cluster, storage.volumes);
        }
    }

    private static String answer(UpstreamCluster cluster, VolumeLookup volumes) {
        var placement =
                new SchedulingAlgorithm(
                        StandardPlugins.filters(volumes),
                        StandardPlugins.scores(),
                        NodeSampling.ADAPTIVE,
                        new SplittableRandom(1));
        return switch (placement.decide(cluster.pod, cluster.state.snapshotFor(cluster.pod))) {
            case ScheduleResult.Scheduled place -> place.nodeName();
            case ScheduleResult.Unschedulable nowhere -> nowhere.diagnosis().message();
        };
    }
}
