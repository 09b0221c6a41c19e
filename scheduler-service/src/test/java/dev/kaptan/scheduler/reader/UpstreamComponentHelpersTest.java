package dev.kaptan.scheduler.reader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.scheduler.UpstreamTable;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.plugins.NodeAffinity;
import dev.kaptan.scheduler.plugins.TaintToleration;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Stream;

/** Compares toleration, node selector and request handling with upstream's helper functions. */
class UpstreamComponentHelpersTest {

    @TestFactory
    Stream<DynamicTest> toleratesTaints() {
        return UpstreamTable.cells("toleration.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                row[1] + " " + row[0],
                                () -> {
                                    var node = node("n", "{}", "[" + row[0] + "]");
                                    var pod = pod("{\"tolerations\": " + row[1] + "}");
                                    // PreferNoSchedule taints affect only scoring.
                                    boolean hard = !row[0].contains("PreferNoSchedule");
                                    assertThat(fits(new TaintToleration(), pod, node))
                                            .isEqualTo(!hard || Boolean.parseBoolean(row[2]));
                                }));
    }

    /** Rows with errors are skipped because the API server rejects such terms. */
    @TestFactory
    Stream<DynamicTest> selectsNodes() {
        return UpstreamTable.cells("node-selector.tsv")
                .filter(row -> !row[3].startsWith("error"))
                .map(row ->
                        DynamicTest.dynamicTest(
                                row[0],
                                () -> {
                                    var affinity =
                                            """
                                            {"affinity": {"nodeAffinity": {
                                              "requiredDuringSchedulingIgnoredDuringExecution":
                                                {"nodeSelectorTerms": %s}}}}
                                            """;
                                    assertThat(
                                                    fits(
                                                            new NodeAffinity(),
                                                            pod(affinity.formatted(row[0])),
                                                            node(row[2], row[1], "[]")))
                                            .isEqualTo(Boolean.parseBoolean(row[3]));
                                }));
    }

    /** The API server defaults requests to limits before the scheduler reads a Pod. */
    @TestFactory
    Stream<DynamicTest> sumsRequests() {
        return UpstreamTable.cells("pod-requests.tsv")
                .filter(row -> !row[0].contains("\"limits\""))
                .map(row ->
                        DynamicTest.dynamicTest(
                                row[0],
                                () -> {
                                    var spec =
                                            UpstreamTable.as(
                                                    UpstreamTable.json(row[0]), PodSpec.class);
                                    var sum =
                                            UpstreamTable.as(
                                                    UpstreamTable.json(
                                                            "{\"containers\": [{\"resources\": {\"requests\": %s}}]}"
                                                                    .formatted(row[1])),
                                                    PodSpec.class);
                                    ComputeResourceAmounts expected = PodRequests.effective(sum);
                                    assertThat(PodRequests.effective(spec)).isEqualTo(expected);
                                }));
    }

    private static boolean fits(
            dev.kaptan.plugin.scheduler.FilterPlugin filter, Pod pod, Node node) {
        var cluster = new SchedulerCache();
        cluster.putNode(NodeReader.read(node));
        var info = PodReader.read(pod);
        var snapshot = cluster.snapshotFor(info);
        var check = filter.preFilter(info, snapshot);
        return check == null
                || check.filter(snapshot.nodes().get(0))
                        instanceof dev.kaptan.plugin.scheduler.FilterResult.Feasible;
    }

    private static Pod pod(String spec) {
        return UpstreamTable.as(
                UpstreamTable.json(
                        "{\"metadata\": {\"name\": \"p\", \"namespace\": \"s\", \"uid\": \"u\"}, \"spec\": %s}"
                                .formatted(spec)),
                Pod.class);
    }

    private static Node node(String name, String labels, String taints) {
        return UpstreamTable.as(
                UpstreamTable.json(
                        "{\"metadata\": {\"name\": \"%s\", \"labels\": %s}, \"spec\": {\"taints\": %s}}"
                                .formatted(name, labels, taints)),
                Node.class);
    }
}
