package dev.kaptan.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.framework.DisruptionBudgetLookup;
import dev.kaptan.scheduler.framework.Extender;
import dev.kaptan.scheduler.framework.Preemption.Outcome.Candidate;
import dev.kaptan.scheduler.framework.Preemption.Outcome.NoCandidate;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingProfile;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.volume.CsiVolumeLimitLookup;
import dev.kaptan.scheduler.volume.VolumeLookup;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Scheduling under various configuration files, with two Nodes: "full" is half allocated and
 * "empty" has no Pods.
 */
class ProfileFactoryTest {
    private static final SelectorRequirement WEB =
            new SelectorRequirement("app", SelectorRequirement.Operator.IN, Set.of("web"));

    @TempDir Path directory;
    private final SchedulerCache cluster = new SchedulerCache();

    @BeforeEach
    void twoNodes() {
        cluster.putNode(TestNodes.withCpuAndMemory("full", 1000, 1000));
        cluster.putNode(TestNodes.withCpuAndMemory("empty", 1000, 1000));
        cluster.podBound(TestPods.withRequests(TestPods.pod("there"), 500, 500).boundTo("full"));
    }

    private SchedulingProfile profile(String fields, Extender... extenders) throws IOException {
        return configured("profiles: [{%s}]".formatted(fields), extenders);
    }

    private SchedulingProfile configured(String fields, Extender... extenders) throws IOException {
        var file =
                Files.writeString(
                        directory.resolve("config.yaml"),
                        "{apiVersion: kubescheduler.config.k8s.io/v1, kind:"
                                + " KubeSchedulerConfiguration, %s}".formatted(fields));
        return new ProfileFactory(
                        VolumeLookup.NONE,
                        CsiVolumeLimitLookup.NONE,
                        DeviceLookup.NONE,
                        DisruptionBudgetLookup.NONE,
                        pod -> pod.owner() == null ? List.of() : List.of(WEB),
                        List.of(extenders))
                .of(SchedulerConfig.read(file, Plugins.NONE), List.of())
                .values()
                .iterator()
                .next();
    }

    private String place(SchedulingProfile profile, CachedPod pod) {
        var complete = profile.defaults().apply(pod);
        return switch (profile.schedulingAlgorithm()
                .schedulePod(complete, cluster.snapshotFor(pod))) {
            case ScheduleResult.Scheduled place -> place.nodeName();
            case ScheduleResult.Unschedulable nowhere -> nowhere.diagnosis().message();
        };
    }

    private static CachedPod small() {
        return TestPods.withRequests(TestPods.pod("small"), 100, 100);
    }

    private static String strategy(String strategy) {
        return "pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {%s}}}]"
                .formatted(strategy);
    }

    @Test
    void binPacksNodesWhenTheProfileConfiguresIt() throws IOException {
        assertThat(place(profile(""), small())).isEqualTo("empty");
        assertThat(place(profile(strategy("type: MostAllocated")), small())).isEqualTo("full");
        var shape =
                "type: RequestedToCapacityRatio, requestedToCapacityRatio: {shape: [{utilization:"
                        + " 0, score: 0}, {utilization: 100, score: 10}]}";
        assertThat(place(profile(strategy(shape)), small())).isEqualTo("full");
    }

    @Test
    void restrictsAllPodsOfAProfileToSomeNodes() throws IOException {
        cluster.putNode(TestNodes.labelled("own", Map.of("team", "a")));
        var profile =
                profile(
                        """
                        pluginConfig: [{name: NodeAffinity, args: {addedAffinity:
                        {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:
                        [{matchExpressions: [{key: team, operator: In, values: [a]}]}]}}}}]
                        """);
        assertThat(place(profile, TestPods.pod("any"))).isEqualTo("own");
        cluster.removeNode("own");
        assertThat(place(profile, TestPods.pod("any")))
                .isEqualTo(
                        "0/2 nodes are available: 2 node(s) didn't match scheduler-enforced node"
                                + " affinity.");
    }

    @Test
    void skipsDisabledFilters() throws IOException {
        var huge = TestPods.withRequests(TestPods.pod("huge"), 5000, 0);
        assertThat(place(profile(""), huge)).contains("Insufficient cpu");
        var blind = profile("plugins: {filter: {disabled: [{name: NodeResourcesFit}]}}");
        assertThat(place(blind, huge)).isIn("full", "empty");
    }

    @Test
    void spreadsPodsOfOneOwnerByTheProfilesConstraints() throws IOException {
        cluster.putNode(TestNodes.labelled("a", Map.of("rack", "1")));
        cluster.putNode(TestNodes.labelled("b", Map.of("rack", "2")));
        var sibling =
                TestPods.owner(TestPods.labels(TestPods.pod("one"), Map.of("app", "web")), "owner");
        cluster.podBound(sibling.boundTo("a"));
        var profile =
                profile(
                        """
                        pluginConfig: [{name: PodTopologySpread, args: {defaultingType: List,
                        defaultConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable:
                        DoNotSchedule}]}}]
                        """);
        var next =
                TestPods.owner(
                        TestPods.labels(TestPods.pod("two"), Map.of("app", "web", "own", "2")),
                        "owner");
        assertThat(place(profile, next)).isEqualTo("b");
        assertThat(profile.defaults().apply(small())).as("without siblings").isEqualTo(small());
    }

    /** Rejects one Node and prefers another. */
    private record FakeExtender(String rejected, String preferred) implements Extender {
        @Override
        public boolean isInterested(CachedPod pod) {
            return pod.id().name().equals("small");
        }

        @Override
        public Map<String, String> filter(CachedPod pod, List<CachedNode> feasible) {
            return feasible.stream().anyMatch(node -> node.name().equals(rejected))
                    ? Map.of(rejected, "no lamp")
                    : Map.of();
        }

        @Override
        public long @Nullable [] prioritize(CachedPod pod, List<CachedNode> feasible) {
            return feasible.stream()
                    .mapToLong(node -> node.name().equals(preferred) ? 1000 : 0)
                    .toArray();
        }

        @Override
        public List<Candidate> processPreemption(
                CachedPod pod, List<Candidate> candidates, Map<String, CachedNode> nodes) {
            return candidates.stream().filter(each -> !each.nodeName().equals(rejected)).toList();
        }
    }

    @Test
    void extendersInfluenceNodeSelection() throws IOException {
        assertThat(place(profile("", new FakeExtender("", "full")), small())).isEqualTo("full");
        assertThat(place(profile("", new FakeExtender("empty", "")), small())).isEqualTo("full");
        var both = profile("", new FakeExtender("empty", ""), new FakeExtender("full", ""));
        assertThat(place(both, small())).isEqualTo("0/2 nodes are available: 2 no lamp.");
        assertThat(place(both, TestPods.pod("other"))).as("none of theirs").isEqualTo("empty");
    }

    @Test
    void extendersInfluencePreemption() throws IOException {
        cluster.podBound(
                TestPods.priority(TestPods.withRequests(TestPods.pod("dear"), 500, 500), 5)
                        .boundTo("empty"));
        assertThat(preempt(profile(""))).isEqualTo("full");
        assertThat(preempt(profile("", new FakeExtender("full", "")))).isEqualTo("empty");
        assertThat(
                        preempt(
                                profile(
                                        "",
                                        new FakeExtender("full", ""),
                                        new FakeExtender("empty", ""))))
                .isEqualTo("preemption: no candidate node for preemption");
    }

    private String preempt(SchedulingProfile profile) {
        var pod = TestPods.priority(TestPods.withRequests(small(), 1000, 1000), 10);
        var snapshot = cluster.snapshotFor(pod);
        var nowhere =
                (ScheduleResult.Unschedulable)
                        profile.schedulingAlgorithm().schedulePod(pod, snapshot);
        return switch (profile.preemption().plan(pod, snapshot, nowhere.diagnosis())) {
            case Candidate candidate -> candidate.nodeName();
            case NoCandidate noCandidate -> noCandidate.message();
        };
    }

    @Test
    void ignoresAResourceThatAnExtenderManages() throws IOException {
        var lamp = new ComputeResourceAmounts(0, 0, 0, Map.of("example.com/lamp", 1L));
        var pod =
                TestPods.demand(
                        TestPods.pod("lit"),
                        new PodResourceDemand(lamp, 0, 0, List.of(), List.of()));
        var extender =
                """
                extenders: [{urlPrefix: 'http://127.0.0.1:9', managedResources:
                [{name: example.com/lamp, ignoredByScheduler: %s}]}]
                """;
        assertThat(place(configured(extender.formatted(false)), pod))
                .contains("Insufficient example.com/lamp");
        assertThat(place(configured(extender.formatted(true)), pod)).isIn("full", "empty");
    }
}
