package dev.kaptan.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.helpers.selector.Toleration;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.HostPort;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.NodeDescription.Readiness;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.model.SchedulingConstraints;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;

class FiltersTest {

    private final CachedPod pod = TestPods.pod("p");

    @Test
    void aCordonedNodeAcceptsOnlyPodsThatTolerateIt() {
        var filter = new NodeUnschedulable();
        assertThat(reasons(filter, pod, TestNodes.cordoned("n")))
                .containsExactly("node(s) were unschedulable");
        CachedPod daemon = tolerating("node.kubernetes.io/unschedulable");
        assertThat(reasons(filter, daemon, TestNodes.cordoned("n"))).isEmpty();
    }

    @Test
    void aNotReadyNodeAcceptsOnlyPodsThatTolerateIt() {
        var filter = new NodeReady();
        assertThat(reasons(filter, pod, TestNodes.withReadiness("n", Readiness.NOT_READY)))
                .containsExactly("node(s) had untolerated taint {node.kubernetes.io/not-ready: }");
        assertThat(reasons(filter, pod, TestNodes.withReadiness("n", Readiness.UNKNOWN)))
                .containsExactly(
                        "node(s) had untolerated taint {node.kubernetes.io/unreachable: }");
        CachedPod tolerant = tolerating("node.kubernetes.io/not-ready");
        assertThat(reasons(filter, tolerant, TestNodes.withReadiness("n", Readiness.NOT_READY)))
                .isEmpty();
        assertThat(reasons(filter, pod, TestNodes.node("n"))).isEmpty();
    }

    @Test
    void onlyHardTaintsRejectPods() {
        var filter = new TaintToleration();
        var soft = new Taint("k", "v", Taint.PREFER_NO_SCHEDULE);
        var hard = new Taint("k", "v", Taint.NO_EXECUTE);
        assertThat(reasons(filter, pod, TestNodes.tainted("n", soft))).isEmpty();
        assertThat(reasons(filter, pod, TestNodes.tainted("n", soft, hard)))
                .containsExactly("node(s) had untolerated taint {k: v}");
        assertThat(reasons(filter, tolerating("k"), TestNodes.tainted("n", hard))).isEmpty();
    }

    @Test
    void theNodeSelectorRequiresEveryLabel() {
        var filter = new NodeAffinity();
        CachedPod picky = selecting(Map.of("disk", "ssd", "zone", "east"));
        NodeDescription half = TestNodes.labelled("n", Map.of("disk", "ssd"));
        NodeDescription both = TestNodes.labelled("n", Map.of("disk", "ssd", "zone", "east"));
        assertThat(reasons(filter, picky, half))
                .containsExactly("node(s) didn't match Pod's node affinity/selector");
        assertThat(reasons(filter, picky, both)).isEmpty();
        assertThat(filter.preFilter(pod, ClusterSnapshot.EMPTY)).isNull();
    }

    @Test
    void oneOfTheRequiredTermsIsEnough() {
        var filter = new NodeAffinity();
        CachedPod picky = requiring(term("disk", "ssd"), term("disk", "nvme"));
        assertThat(reasons(filter, picky, TestNodes.labelled("n", Map.of("disk", "nvme"))))
                .isEmpty();
        assertThat(reasons(filter, picky, TestNodes.node("n"))).hasSize(1);
        assertThat(reasons(filter, requiring(), TestNodes.node("n"))).hasSize(1);
    }

    @Test
    void aHostPortIsTakenByOnePodPerAddress() {
        var filter = new NodePorts();
        CachedNode node =
                CachedNode.empty(TestNodes.node("n"))
                        .with(ports(TestPods.pod("a"), new HostPort("TCP", "10.0.0.1", 80)))
                        .with(ports(TestPods.pod("b"), new HostPort("UDP", "", 53)));
        assertThat(reasons(filter, ports(pod, new HostPort("", "", 80)), node))
                .containsExactly("node(s) didn't have free ports for the requested pod ports");
        assertThat(reasons(filter, ports(pod, new HostPort("TCP", "10.0.0.2", 80)), node))
                .isEmpty();
        assertThat(reasons(filter, ports(pod, new HostPort("TCP", "", 53)), node)).isEmpty();
        assertThat(reasons(filter, ports(pod, new HostPort("UDP", "10.0.0.9", 53)), node))
                .hasSize(1);
        CachedNode freed = node.without("uid-a");
        assertThat(reasons(filter, ports(pod, new HostPort("", "", 80)), freed)).isEmpty();
    }

    @Test
    void countsTheRequestsOfExistingPods() {
        var filter = new NodeResourcesFit();
        CachedNode node =
                CachedNode.empty(TestNodes.withCpuAndMemory("n", 1000, 1000))
                        .with(TestPods.withRequests(TestPods.pod("a"), 600, 100));
        assertThat(reasons(filter, TestPods.withRequests(pod, 400, 900), node)).isEmpty();
        assertThat(reasons(filter, TestPods.withRequests(pod, 401, 900), node))
                .containsExactly("Insufficient cpu");
        assertThat(reasons(filter, TestPods.withRequests(pod, 400, 901), node))
                .containsExactly("Insufficient memory");
    }

    @Test
    void extendedResourcesAreNamed() {
        var filter = new NodeResourcesFit();
        var capacity = new ComputeResourceAmounts(1000, 1000, 50, Map.of("example.com/gpu", 1L));
        CachedNode node = CachedNode.empty(TestNodes.withAllocatable("n", capacity, 10));
        assertThat(reasons(filter, requesting(0, Map.of("example.com/gpu", 1L)), node)).isEmpty();
        assertThat(reasons(filter, requesting(51, Map.of("example.com/gpu", 2L)), node))
                .containsExactly("Insufficient ephemeral-storage", "Insufficient example.com/gpu");
    }

    @Test
    void aPodWithoutRequestsFitsOnAFullNode() {
        var filter = new NodeResourcesFit();
        CachedNode full =
                CachedNode.empty(TestNodes.withCpuAndMemory("n", 100, 100))
                        .with(TestPods.withRequests(TestPods.pod("a"), 500, 500));
        assertThat(reasons(filter, pod, full)).isEmpty();
    }

    @Test
    void reportsWhetherPreemptionWouldHelp() {
        CachedNode full =
                CachedNode.empty(TestNodes.withCpuAndMemory("n", 1000, 1000))
                        .with(TestPods.withRequests(TestPods.pod("a"), 1000, 0));
        var fits =
                (FilterResult.Rejected)
                        NodeResourcesFit.fits(TestPods.withRequests(pod, 500, 0), full);
        var never =
                (FilterResult.Rejected)
                        NodeResourcesFit.fits(TestPods.withRequests(pod, 5000, 0), full);
        assertThat(fits.preemptionMayHelp()).isTrue();
        assertThat(never.preemptionMayHelp()).isFalse();
    }

    private static List<String> reasons(FilterPlugin filter, CachedPod pod, NodeDescription node) {
        return reasons(filter, pod, CachedNode.empty(node));
    }

    private static List<String> reasons(FilterPlugin filter, CachedPod pod, CachedNode node) {
        NodePredicate check = filter.preFilter(pod, ClusterSnapshot.EMPTY);
        return check != null && check.filter(node) instanceof FilterResult.Rejected rejected
                ? rejected.reasons()
                : List.of();
    }

    private CachedPod tolerating(String key) {
        var toleration = new Toleration(key, Toleration.Operator.EXISTS, "", "");
        return TestPods.rules(
                pod,
                new SchedulingConstraints(
                        Map.of(), null, List.of(), List.of(toleration), PodAffinityTerms.NONE));
    }

    private CachedPod selecting(Map<String, String> selector) {
        return TestPods.rules(
                pod,
                new SchedulingConstraints(
                        selector, null, List.of(), List.of(), PodAffinityTerms.NONE));
    }

    private CachedPod requiring(ParsedNodeSelectorTerm... terms) {
        return TestPods.rules(
                pod,
                new SchedulingConstraints(
                        Map.of(), List.of(terms), List.of(), List.of(), PodAffinityTerms.NONE));
    }

    private static ParsedNodeSelectorTerm term(String key, String value) {
        var requirement =
                new SelectorRequirement(key, SelectorRequirement.Operator.IN, Set.of(value));
        return new ParsedNodeSelectorTerm(List.of(requirement), List.of());
    }

    private static CachedPod ports(CachedPod pod, HostPort... ports) {
        return TestPods.demand(
                pod,
                new PodResourceDemand(
                        ComputeResourceAmounts.NONE, 0, 0, List.of(ports), List.of()));
    }

    private CachedPod requesting(long ephemeral, Map<String, Long> extended) {
        var requests = new ComputeResourceAmounts(0, 0, ephemeral, extended);
        return TestPods.demand(pod, new PodResourceDemand(requests, 0, 0, List.of(), List.of()));
    }
}
