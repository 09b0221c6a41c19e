package dev.kaptan.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.Nodes;
import dev.kaptan.scheduler.Pods;
import dev.kaptan.scheduler.cluster.ClusterState;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.framework.BudgetLookup;
import dev.kaptan.scheduler.framework.Decision;
import dev.kaptan.scheduler.framework.Extender;
import dev.kaptan.scheduler.framework.Preemption.Outcome.Evict;
import dev.kaptan.scheduler.framework.Preemption.Outcome.Futile;
import dev.kaptan.scheduler.framework.Profile;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodDemand;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.Requirement;
import dev.kaptan.scheduler.model.Resources;
import dev.kaptan.scheduler.volume.DriverLimits;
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

/** Where Pods go by what a file says: of two Nodes, "full" is half taken and "empty" is not. */
class ProfilesTest {
    private static final Requirement WEB =
            new Requirement("app", Requirement.Operator.IN, Set.of("web"));

    @TempDir Path directory;
    private final ClusterState cluster = new ClusterState();

    @BeforeEach
    void twoNodes() {
        cluster.putNode(Nodes.holding("full", 1000, 1000));
        cluster.putNode(Nodes.holding("empty", 1000, 1000));
        cluster.podBound(Pods.asking(Pods.pod("there"), 500, 500).boundTo("full"));
    }

    private Profile profile(String fields, Extender... extenders) throws IOException {
        return configured("profiles: [{%s}]".formatted(fields), extenders);
    }

    private Profile configured(String fields, Extender... extenders) throws IOException {
        var file =
                Files.writeString(
                        directory.resolve("config.yaml"),
                        "{apiVersion: kubescheduler.config.k8s.io/v1, kind:"
                                + " KubeSchedulerConfiguration, %s}".formatted(fields));
        return new Profiles(
                        VolumeLookup.NONE,
                        DriverLimits.NONE,
                        DeviceLookup.NONE,
                        BudgetLookup.NONE,
                        pod -> pod.owner() == null ? List.of() : List.of(WEB),
                        List.of(extenders))
                .of(SchedulerConfig.read(file))
                .values()
                .iterator()
                .next();
    }

    private String place(Profile profile, PodInfo pod) {
        var complete = profile.defaults().apply(pod);
        return switch (profile.placement().decide(complete, cluster.snapshotFor(pod))) {
            case Decision.Place place -> place.nodeName();
            case Decision.Nowhere nowhere -> nowhere.diagnosis().message();
        };
    }

    private static PodInfo small() {
        return Pods.asking(Pods.pod("small"), 100, 100);
    }

    private static String strategy(String strategy) {
        return "pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {%s}}}]"
                .formatted(strategy);
    }

    @Test
    void fillsNodesWhereTheProfileSaysSo() throws IOException {
        assertThat(place(profile(""), small())).isEqualTo("empty");
        assertThat(place(profile(strategy("type: MostAllocated")), small())).isEqualTo("full");
        var shape =
                "type: RequestedToCapacityRatio, requestedToCapacityRatio: {shape: [{utilization:"
                        + " 0, score: 0}, {utilization: 100, score: 10}]}";
        assertThat(place(profile(strategy(shape)), small())).isEqualTo("full");
    }

    @Test
    void holdsAllPodsOfAProfileToSomeNodes() throws IOException {
        cluster.putNode(Nodes.labelled("own", Map.of("team", "a")));
        var profile =
                profile(
                        """
                        pluginConfig: [{name: NodeAffinity, args: {addedAffinity:
                        {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:
                        [{matchExpressions: [{key: team, operator: In, values: [a]}]}]}}}}]
                        """);
        assertThat(place(profile, Pods.pod("any"))).isEqualTo("own");
        cluster.removeNode("own");
        assertThat(place(profile, Pods.pod("any")))
                .isEqualTo(
                        "0/2 nodes are available: 2 node(s) didn't match scheduler-enforced node"
                                + " affinity.");
    }

    @Test
    void leavesOutFiltersThatAreDisabled() throws IOException {
        var huge = Pods.asking(Pods.pod("huge"), 5000, 0);
        assertThat(place(profile(""), huge)).contains("Insufficient cpu");
        var blind = profile("plugins: {filter: {disabled: [{name: NodeResourcesFit}]}}");
        assertThat(place(blind, huge)).isIn("full", "empty");
    }

    @Test
    void spreadsPodsOfOneOwnerByTheProfilesConstraints() throws IOException {
        cluster.putNode(Nodes.labelled("a", Map.of("rack", "1")));
        cluster.putNode(Nodes.labelled("b", Map.of("rack", "2")));
        var sibling = Pods.owner(Pods.labels(Pods.pod("one"), Map.of("app", "web")), "owner");
        cluster.podBound(sibling.boundTo("a"));
        var profile =
                profile(
                        """
                        pluginConfig: [{name: PodTopologySpread, args: {defaultingType: List,
                        defaultConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable:
                        DoNotSchedule}]}}]
                        """);
        var next =
                Pods.owner(Pods.labels(Pods.pod("two"), Map.of("app", "web", "own", "2")), "owner");
        assertThat(place(profile, next)).isEqualTo("b");
        assertThat(profile.defaults().apply(small())).as("without siblings").isEqualTo(small());
    }

    /** Refuses one Node, and likes another. */
    private record Opinion(String refused, String liked) implements Extender {
        @Override
        public boolean concerns(PodInfo pod) {
            return pod.name().name().equals("small");
        }

        @Override
        public Map<String, String> refusals(PodInfo pod, List<NodeInfo> feasible) {
            return feasible.stream().anyMatch(node -> node.name().equals(refused))
                    ? Map.of(refused, "no lamp")
                    : Map.of();
        }

        @Override
        public long @Nullable [] rate(PodInfo pod, List<NodeInfo> feasible) {
            return feasible.stream()
                    .mapToLong(node -> node.name().equals(liked) ? 1000 : 0)
                    .toArray();
        }

        @Override
        public List<Evict> evictions(
                PodInfo pod, List<Evict> candidates, Map<String, NodeInfo> nodes) {
            return candidates.stream().filter(each -> !each.nodeName().equals(refused)).toList();
        }
    }

    @Test
    void extendersHaveASay() throws IOException {
        assertThat(place(profile("", new Opinion("", "full")), small())).isEqualTo("full");
        assertThat(place(profile("", new Opinion("empty", "")), small())).isEqualTo("full");
        var both = profile("", new Opinion("empty", ""), new Opinion("full", ""));
        assertThat(place(both, small())).isEqualTo("0/2 nodes are available: 2 no lamp.");
        assertThat(place(both, Pods.pod("other"))).as("none of theirs").isEqualTo("empty");
    }

    @Test
    void extendersHaveASayInPreemption() throws IOException {
        cluster.podBound(
                Pods.priority(Pods.asking(Pods.pod("dear"), 500, 500), 5).boundTo("empty"));
        assertThat(preempt(profile(""))).isEqualTo("full");
        assertThat(preempt(profile("", new Opinion("full", "")))).isEqualTo("empty");
        assertThat(preempt(profile("", new Opinion("full", ""), new Opinion("empty", ""))))
                .isEqualTo("preemption: no candidate node for preemption");
    }

    private String preempt(Profile profile) {
        var pod = Pods.priority(Pods.asking(small(), 1000, 1000), 10);
        var snapshot = cluster.snapshotFor(pod);
        var nowhere = (Decision.Nowhere) profile.placement().decide(pod, snapshot);
        return switch (profile.preemption().plan(pod, snapshot, nowhere.diagnosis())) {
            case Evict evict -> evict.nodeName();
            case Futile futile -> futile.message();
        };
    }

    @Test
    void leavesAResourceToTheExtenderThatAsksForThat() throws IOException {
        var lamp = new Resources(0, 0, 0, Map.of("example.com/lamp", 1L));
        var pod = Pods.demand(Pods.pod("lit"), new PodDemand(lamp, 0, 0, List.of(), List.of()));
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
