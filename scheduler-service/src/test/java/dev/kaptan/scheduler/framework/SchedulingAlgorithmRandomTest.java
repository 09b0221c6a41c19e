package dev.kaptan.scheduler.framework;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.plugins.StandardPlugins;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fills random clusters and checks the invariants of every scheduling decision. */
class SchedulingAlgorithmRandomTest {

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 99, 20261123})
    void neverOvercommitsAndSchedulesWheneverANodeFits(long seed) {
        var random = new SplittableRandom(seed);
        var cluster = new SchedulerCache();
        int nodes = 1 + random.nextInt(250);
        for (int i = 0; i < nodes; i++) {
            long cpu = 1000L * (1 + random.nextInt(4));
            cluster.putNode(
                    TestNodes.withCpuAndMemory("n" + i, cpu, (1L + random.nextInt(4)) << 30));
        }
        var schedulingAlgorithm =
                new SchedulingAlgorithm(
                        StandardPlugins.filters(),
                        StandardPlugins.scores(),
                        NodeSampling.ADAPTIVE,
                        random.split());
        for (int i = 0; i < nodes * 6; i++) {
            CachedPod pod = randomPod(i, random);
            ClusterSnapshot snapshot = cluster.snapshotFor(pod);
            switch (schedulingAlgorithm.schedulePod(pod, snapshot)) {
                case ScheduleResult.Scheduled place -> cluster.assume(pod, place.nodeName());
                case ScheduleResult.Unschedulable nowhere ->
                        assertThat(nodesOf(snapshot)).noneMatch(node -> fits(node, pod));
            }
        }
        assertThat(nodesOf(cluster.snapshotFor(TestPods.pod("any"))))
                .allMatch(SchedulingAlgorithmRandomTest::isNotOvercommitted);
    }

    private static CachedPod randomPod(int number, SplittableRandom random) {
        long cpu = 100L * (1 + random.nextInt(10));
        long memory = (1L + random.nextInt(10)) << 27;
        return TestPods.owner(
                TestPods.withRequests(TestPods.pod("p" + number), cpu, memory),
                "o" + random.nextInt(5));
    }

    private static Stream<CachedNode> nodesOf(ClusterSnapshot snapshot) {
        NodeTable table = snapshot.nodes();
        return IntStream.range(0, table.size()).mapToObj(table::get);
    }

    private static boolean fits(CachedNode node, CachedPod pod) {
        return isNotOvercommitted(node.with(pod));
    }

    private static boolean isNotOvercommitted(CachedNode node) {
        var total = node.description().allocatable();
        return node.requested().cpuMillis() <= total.cpuMillis()
                && node.requested().memoryBytes() <= total.memoryBytes();
    }
}
