package dev.kaptan.scheduler.framework;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.plugins.StandardPlugins;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Map;
import java.util.SplittableRandom;

class SchedulingAlgorithmTest {

    private final SchedulerCache cluster = new SchedulerCache();
    private final SchedulingAlgorithm schedulingAlgorithm = placement(NodeSampling.ADAPTIVE);

    @Test
    void reportsUnschedulablePodsWithUpstreamsMessage() {
        add(TestNodes.withCpuAndMemory("a", 100, 8L << 30));
        add(TestNodes.withCpuAndMemory("b", 100, 8L << 30));
        add(TestNodes.tainted("c", new Taint("team", "blue", Taint.NO_SCHEDULE)));
        assertThat(diagnose(TestPods.withRequests(TestPods.pod("p"), 500, 0)).message())
                .isEqualTo(
                        "0/3 nodes are available: 1 node(s) had untolerated taint {team: blue}, 2"
                                + " Insufficient cpu.");
    }

    @Test
    void namesEveryInsufficientResource() {
        add(TestNodes.withAllocatable("a", new ComputeResourceAmounts(100, 1, 0, Map.of()), 0));
        CachedPod pod = TestPods.withRequests(TestPods.pod("p"), 500, 500);
        assertThat(diagnose(pod).message())
                .isEqualTo(
                        "0/1 nodes are available: 1 Insufficient cpu, 1 Insufficient memory, 1 Too"
                                + " many pods.");
    }

    @Test
    void reportsThatThereAreNoNodes() {
        assertThat(diagnose(TestPods.pod("p")).message())
                .isEqualTo("no nodes available to schedule pods");
    }

    @Test
    void reportsTheEventsThatMayHelp() {
        add(TestNodes.cordoned("a"));
        add(TestNodes.withCpuAndMemory("b", 100, 8L << 30));
        assertThat(diagnose(TestPods.withRequests(TestPods.pod("p"), 500, 0)).requeueOn())
                .containsExactlyInAnyOrder(
                        ClusterEvent.NODE_ADDED,
                        ClusterEvent.NODE_TAINTS_CHANGED,
                        ClusterEvent.NODE_ALLOCATABLE_CHANGED,
                        ClusterEvent.POD_FREED);
    }

    @Test
    void prefersTheEmptierNode() {
        add(TestNodes.node("full"));
        add(TestNodes.node("empty"));
        cluster.assume(TestPods.withRequests(TestPods.pod("other"), 3000, 6L << 30), "full");
        assertThat(place(TestPods.withRequests(TestPods.pod("p"), 100, 1 << 20)).nodeName())
                .isEqualTo("empty");
    }

    @Test
    void spreadsThePodsOfAnOwner() {
        var used = new HashSet<String>();
        for (int i = 0; i < 10; i++) {
            add(TestNodes.node("n" + i));
        }
        for (int i = 0; i < 10; i++) {
            CachedPod pod =
                    TestPods.owner(TestPods.withRequests(TestPods.pod("p" + i), 10, 1 << 20), "o");
            String node = place(pod).nodeName();
            cluster.assume(pod, node);
            used.add(node);
        }
        assertThat(used).hasSize(10);
    }

    @Test
    void samplesALargeClusterAndResumesWhereItStopped() {
        for (int i = 0; i < 1000; i++) {
            add(TestNodes.node("n" + i));
        }
        var parts = new HashSet<Integer>();
        for (int i = 0; i < 50; i++) {
            CachedPod pod = TestPods.withRequests(TestPods.pod("p" + i), 10, 1 << 20);
            ScheduleResult.Scheduled place = place(pod);
            assertThat(place.evaluated()).isEqualTo(420);
            cluster.assume(pod, place.nodeName());
            parts.add(Integer.parseInt(place.nodeName().substring(1)) / 420);
        }
        assertThat(parts).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void findsTheOnlyNodeThatFitsWhereverItIs() {
        for (int i = 0; i < 500; i++) {
            add(TestNodes.cordoned("n" + i));
        }
        add(TestNodes.node("only"));
        for (int i = 0; i < 5; i++) {
            assertThat(place(TestPods.pod("p" + i)).nodeName()).isEqualTo("only");
        }
    }

    @Test
    void breaksTiesWithTheGivenRandomGenerator() {
        for (int i = 0; i < 20; i++) {
            add(TestNodes.node("n" + i));
        }
        var chosen = new HashSet<String>();
        for (int i = 0; i < 200; i++) {
            chosen.add(place(TestPods.pod("p" + i)).nodeName());
        }
        assertThat(chosen).hasSize(20);
    }

    @Test
    void adaptivePercentageMatchesUpstream() {
        assertThat(NodeSampling.ADAPTIVE.feasibleNodesToFind(99)).isEqualTo(99);
        assertThat(NodeSampling.ADAPTIVE.feasibleNodesToFind(100)).isEqualTo(100);
        assertThat(NodeSampling.ADAPTIVE.feasibleNodesToFind(1000)).isEqualTo(420);
        assertThat(NodeSampling.ADAPTIVE.feasibleNodesToFind(5000)).isEqualTo(500);
        assertThat(NodeSampling.ADAPTIVE.feasibleNodesToFind(6000)).isEqualTo(300);
        assertThat(new NodeSampling(40).feasibleNodesToFind(1000)).isEqualTo(400);
        assertThat(new NodeSampling(100).feasibleNodesToFind(5000)).isEqualTo(5000);
    }

    private void add(NodeDescription node) {
        cluster.putNode(node);
    }

    private ScheduleResult.Scheduled place(CachedPod pod) {
        return (ScheduleResult.Scheduled)
                schedulingAlgorithm.schedulePod(pod, cluster.snapshotFor(pod));
    }

    private Diagnosis diagnose(CachedPod pod) {
        return ((ScheduleResult.Unschedulable)
                        schedulingAlgorithm.schedulePod(pod, cluster.snapshotFor(pod)))
                .diagnosis();
    }

    private static SchedulingAlgorithm placement(NodeSampling sampling) {
        return new SchedulingAlgorithm(
                StandardPlugins.filters(),
                StandardPlugins.scores(),
                sampling,
                new SplittableRandom(1));
    }
}
