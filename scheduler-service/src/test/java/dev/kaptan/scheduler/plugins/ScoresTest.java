package dev.kaptan.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.model.SchedulingConstraints;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;

class ScoresTest {

    private static final long MIB = 1L << 20;

    private final CachedPod pod = TestPods.pod("p");

    @Test
    void leastAllocatedIsTheMeanFreeFraction() {
        CachedNode node =
                CachedNode.empty(TestNodes.withCpuAndMemory("n", 1000, 1000))
                        .with(TestPods.withRequests(TestPods.pod("a"), 200, 600));
        CachedPod asking = TestPods.withRequests(pod, 300, 200);
        assertThat(rate(new LeastAllocated(), asking, node)).containsExactly((50 + 20) / 2);
    }

    @Test
    void balanceIsHighestAtEqualCpuAndMemoryUtilization() {
        var score = new BalancedAllocation();
        CachedNode node = CachedNode.empty(TestNodes.withCpuAndMemory("n", 1000, 1000));
        assertThat(rate(score, TestPods.withRequests(pod, 500, 500), node)).containsExactly(100);
        assertThat(rate(score, TestPods.withRequests(pod, 500, 100), node)).containsExactly(80);
        assertThat(score.appliesTo(pod, ClusterSnapshot.EMPTY)).isFalse();
    }

    @Test
    void softTaintsCostInProportionToTheirNumber() {
        var one = new Taint("k", "1", Taint.PREFER_NO_SCHEDULE);
        var two = new Taint("k", "2", Taint.PREFER_NO_SCHEDULE);
        var hard = new Taint("k", "3", Taint.NO_SCHEDULE);
        assertThat(
                        rate(
                                new TaintTolerationScore(),
                                pod,
                                empty(TestNodes.tainted("a", hard)),
                                empty(TestNodes.tainted("b", one)),
                                empty(TestNodes.tainted("c", one, two))))
                .containsExactly(100, 50, 0);
    }

    @Test
    void preferredTermsAddUpTheirWeights() {
        CachedPod picky =
                TestPods.rules(
                        pod,
                        new SchedulingConstraints(
                                Map.of(),
                                null,
                                List.of(preferred(80, "disk"), preferred(20, "gpu")),
                                List.of(),
                                PodAffinityTerms.NONE));
        assertThat(
                        rate(
                                new NodeAffinityScore(),
                                picky,
                                empty(TestNodes.labelled("a", Map.of("disk", "y", "gpu", "y"))),
                                empty(TestNodes.labelled("b", Map.of("gpu", "y"))),
                                empty(TestNodes.node("c"))))
                .containsExactly(100, 20, 0);
    }

    @Test
    void imagesCountByTheirSizeAndSpread() {
        var cluster = new SchedulerCache();
        cluster.putNode(TestNodes.withImages("a", Map.of("big:latest", 1000 * MIB)));
        cluster.putNode(TestNodes.withImages("b", Map.of("big:latest", 1000 * MIB)));
        CachedPod wanting =
                TestPods.demand(
                        pod,
                        new PodResourceDemand(
                                ComputeResourceAmounts.NONE, 0, 0, List.of(), List.of("big")));
        ClusterSnapshot snapshot = cluster.snapshotFor(wanting);
        var score = new ImageLocality();
        assertThat(score.appliesTo(wanting, snapshot)).isTrue();
        assertThat(score.appliesTo(pod, snapshot)).isFalse();
        CachedNode has = snapshot.nodes().get(0);
        CachedNode hasNot = empty(TestNodes.node("c"));
        assertThat(score.score(wanting, List.of(has, hasNot), snapshot)).containsExactly(100, 0);
    }

    @Test
    void anOwnersPodsPreferNodesAndZonesWithFewOfThem() {
        var cluster = new SchedulerCache();
        cluster.putNode(zoned("a", "east"));
        cluster.putNode(zoned("b", "east"));
        cluster.putNode(zoned("c", "west"));
        cluster.assume(TestPods.owner(TestPods.pod("x"), "o"), "a");
        CachedPod next = TestPods.owner(pod, "o");
        ClusterSnapshot snapshot = cluster.snapshotFor(next);
        List<CachedNode> nodes =
                List.of(find(snapshot, "a"), find(snapshot, "b"), find(snapshot, "c"));
        long[] scores = new DefaultTopologySpreadScore().score(next, nodes, snapshot);
        assertThat(scores[2]).isGreaterThan(scores[1]);
        assertThat(scores[1]).isGreaterThan(scores[0]);
        assertThat(scores[2]).isEqualTo(100);
    }

    @Test
    void normalizesSpreadScoresAsUpstreamDoes() {
        assertThat(DefaultTopologySpreadScore.normalize(new long[] {2, 4, 8}))
                .containsExactly(100, 75, 25);
        assertThat(DefaultTopologySpreadScore.normalize(new long[] {0, 0}))
                .containsExactly(100, 100);
    }

    private static long[] rate(ScorePlugin score, CachedPod pod, CachedNode... nodes) {
        return score.score(pod, List.of(nodes), ClusterSnapshot.EMPTY);
    }

    private static CachedNode empty(NodeDescription node) {
        return CachedNode.empty(node);
    }

    private static NodeDescription zoned(String name, String zone) {
        return TestNodes.labelled(name, Map.of("topology.kubernetes.io/zone", zone));
    }

    private static CachedNode find(ClusterSnapshot snapshot, String name) {
        for (int i = 0; i < snapshot.nodes().size(); i++) {
            if (snapshot.nodes().get(i).name().equals(name)) {
                return snapshot.nodes().get(i);
            }
        }
        throw new AssertionError("no Node " + name);
    }

    private static ParsedNodeSelectorTerm.Preferred preferred(int weight, String key) {
        var exists = new SelectorRequirement(key, SelectorRequirement.Operator.EXISTS, Set.of());
        return new ParsedNodeSelectorTerm.Preferred(
                weight, new ParsedNodeSelectorTerm(List.of(exists), List.of()));
    }
}
