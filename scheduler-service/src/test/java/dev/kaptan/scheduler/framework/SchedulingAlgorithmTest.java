package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.Resources;
import dev.kaptan.scheduler.model.Taint;
import dev.kaptan.scheduler.plugins.StandardPlugins;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Map;
import java.util.SplittableRandom;

class SchedulingAlgorithmTest {

    private final SchedulerCache cluster = new SchedulerCache();
    private final SchedulingAlgorithm placement = placement(NodeSampling.ADAPTIVE);

    @Test
    void saysWhyAPodFitsNowhereInUpstreamsWords() {
        add(TestNodes.holding("a", 100, 8L << 30));
        add(TestNodes.holding("b", 100, 8L << 30));
        add(TestNodes.tainted("c", new Taint("team", "blue", Taint.NO_SCHEDULE)));
        assertThat(diagnose(TestPods.asking(TestPods.pod("p"), 500, 0)).message())
                .isEqualTo(
                        "0/3 nodes are available: 1 node(s) had untolerated taint {team: blue}, 2"
                                + " Insufficient cpu.");
    }

    @Test
    void namesEveryResourceThatIsShort() {
        add(TestNodes.withRoom("a", new Resources(100, 1, 0, Map.of()), 0));
        PodInfo pod = TestPods.asking(TestPods.pod("p"), 500, 500);
        assertThat(diagnose(pod).message())
                .isEqualTo(
                        "0/1 nodes are available: 1 Insufficient cpu, 1 Insufficient memory, 1 Too"
                                + " many pods.");
    }

    @Test
    void saysThatThereAreNoNodes() {
        assertThat(diagnose(TestPods.pod("p")).message())
                .isEqualTo("no nodes available to schedule pods");
    }

    @Test
    void tellsWhatMayHelp() {
        add(TestNodes.cordoned("a"));
        add(TestNodes.holding("b", 100, 8L << 30));
        assertThat(diagnose(TestPods.asking(TestPods.pod("p"), 500, 0)).helpedBy())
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
        cluster.assume(TestPods.asking(TestPods.pod("other"), 3000, 6L << 30), "full");
        assertThat(place(TestPods.asking(TestPods.pod("p"), 100, 1 << 20)).nodeName()).isEqualTo("empty");
    }

    @Test
    void spreadsThePodsOfAnOwner() {
        var used = new HashSet<String>();
        for (int i = 0; i < 10; i++) {
            add(TestNodes.node("n" + i));
        }
        for (int i = 0; i < 10; i++) {
            PodInfo pod = TestPods.owner(TestPods.asking(TestPods.pod("p" + i), 10, 1 << 20), "o");
            String node = place(pod).nodeName();
            cluster.assume(pod, node);
            used.add(node);
        }
        assertThat(used).hasSize(10);
    }

    @Test
    void looksAtAPartOfALargeClusterAndGoesOnWhereItEnded() {
        for (int i = 0; i < 1000; i++) {
            add(TestNodes.node("n" + i));
        }
        var parts = new HashSet<Integer>();
        for (int i = 0; i < 50; i++) {
            PodInfo pod = TestPods.asking(TestPods.pod("p" + i), 10, 1 << 20);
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
    void breaksTiesByTheGivenRandom() {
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
    void theShareOfNodesShrinksAsUpstreamsDoes() {
        assertThat(NodeSampling.ADAPTIVE.enoughOf(99)).isEqualTo(99);
        assertThat(NodeSampling.ADAPTIVE.enoughOf(100)).isEqualTo(100);
        assertThat(NodeSampling.ADAPTIVE.enoughOf(1000)).isEqualTo(420);
        assertThat(NodeSampling.ADAPTIVE.enoughOf(5000)).isEqualTo(500);
        assertThat(NodeSampling.ADAPTIVE.enoughOf(6000)).isEqualTo(300);
        assertThat(new NodeSampling(40).enoughOf(1000)).isEqualTo(400);
        assertThat(new NodeSampling(100).enoughOf(5000)).isEqualTo(5000);
    }

    private void add(NodeDescription node) {
        cluster.putNode(node);
    }

    private ScheduleResult.Scheduled place(PodInfo pod) {
        return (ScheduleResult.Scheduled) placement.decide(pod, cluster.snapshotFor(pod));
    }

    private Diagnosis diagnose(PodInfo pod) {
        return ((ScheduleResult.Unschedulable) placement.decide(pod, cluster.snapshotFor(pod))).diagnosis();
    }

    private static SchedulingAlgorithm placement(NodeSampling sampling) {
        return new SchedulingAlgorithm(
                StandardPlugins.filters(),
                StandardPlugins.scores(),
                sampling,
                new SplittableRandom(1));
    }
}
