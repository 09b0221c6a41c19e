package dev.kaptan.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

class PodAffinityAndSpreadTest {

    private static final String NEAR_DB =
            """
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: zone, labelSelector: {matchLabels: {app: db}}}
            """;
    private static final String APART_FROM_WEB =
            """
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: host, labelSelector: {matchLabels: {app: web}}}
            """;

    private final SchedulerCache cluster = new SchedulerCache();

    @BeforeEach
    void threeNodesInTwoZones() {
        cluster.putNode(TestNodes.labelled("a1", Map.of("zone", "a", "host", "a1")));
        cluster.putNode(TestNodes.labelled("a2", Map.of("zone", "a", "host", "a2")));
        cluster.putNode(TestNodes.labelled("b1", Map.of("zone", "b", "host", "b1")));
    }

    @Test
    void requiredAffinityNeedsAMatchInTheSameDomain() {
        cluster.podBound(pod("default", "db", "db", "").boundTo("a1"));
        assertThat(rejections(new InterPodAffinity(), pod("default", "p", "web", NEAR_DB)))
                .isEqualTo(Map.of("b1", "node(s) didn't match pod affinity rules"));
    }

    @Test
    void ignoresPodsOfOtherNamespacesUnlessSelected() {
        cluster.putNamespace("data", Map.of("team", "blue"));
        cluster.podBound(pod("data", "db", "db", "").boundTo("a1"));
        CachedPod own = pod("default", "p", "web", NEAR_DB);
        assertThat(rejections(new InterPodAffinity(), own)).hasSize(3);
        String selecting =
                NEAR_DB.replace(
                        "{topologyKey",
                        "{namespaceSelector: {matchLabels: {team: blue}}, topologyKey");
        CachedPod selected = pod("default", "p", "web", selecting);
        assertThat(rejections(new InterPodAffinity(), selected)).containsOnlyKeys("b1");
    }

    @Test
    void theFirstPodOfASelfAffineGroupFitsAnywhere() {
        assertThat(rejections(new InterPodAffinity(), pod("default", "p", "db", NEAR_DB)))
                .isEmpty();
        assertThat(rejections(new InterPodAffinity(), pod("default", "p", "web", NEAR_DB)))
                .hasSize(3);
    }

    @Test
    void requiredAntiAffinityForbidsAMatchInTheSameDomain() {
        cluster.podBound(pod("default", "w", "web", "").boundTo("a1"));
        assertThat(rejections(new InterPodAffinity(), pod("default", "p", "web", APART_FROM_WEB)))
                .isEqualTo(Map.of("a1", "node(s) didn't match pod anti-affinity rules"));
    }

    @Test
    void antiAffinityOfExistingPodsRejectsANewPod() {
        cluster.podBound(pod("default", "w", "other", APART_FROM_WEB).boundTo("b1"));
        assertThat(rejections(new InterPodAffinity(), pod("default", "p", "web", "")))
                .isEqualTo(
                        Map.of("b1", "node(s) didn't satisfy existing pods anti-affinity rules"));
        cluster.podRemoved("uid-w");
        assertThat(rejections(new InterPodAffinity(), pod("default", "p", "web", ""))).isEmpty();
    }

    @Test
    void requiredSpreadEnforcesMaxSkew() {
        cluster.podBound(pod("default", "w1", "web", "").boundTo("a1"));
        assertThat(rejections(new PodTopologySpread(), spread("zone", "DoNotSchedule")))
                .isEqualTo(
                        Map.of(
                                "a1", "node(s) didn't match pod topology spread constraints",
                                "a2", "node(s) didn't match pod topology spread constraints"));
        cluster.podBound(pod("default", "w2", "web", "").boundTo("b1"));
        assertThat(rejections(new PodTopologySpread(), spread("zone", "DoNotSchedule"))).isEmpty();
    }

    @Test
    void theLargestSkewLimitsNothing() {
        for (var name : List.of("a1", "b1")) {
            cluster.podBound(pod("default", "v-" + name, "web", "").boundTo(name));
            cluster.podBound(pod("default", "w-" + name, "web", "").boundTo(name));
        }
        String spec =
                """
                topologySpreadConstraints:
                - maxSkew: 2147483647
                  topologyKey: zone
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector: {matchLabels: {app: web}}
                """;
        assertThat(rejections(new PodTopologySpread(), read("default", "p", "web", spec)))
                .isEmpty();
    }

    @Test
    void spreadRejectsANodeWithoutTheTopologyKey() {
        assertThat(rejections(new PodTopologySpread(), spread("rack", "DoNotSchedule")))
                .containsEntry(
                        "a1",
                        "node(s) didn't match pod topology spread constraints (missing required"
                                + " label)")
                .hasSize(3);
    }

    @Test
    void softSpreadPrefersTheDomainWithFewerPods() {
        cluster.podBound(pod("default", "w1", "web", "").boundTo("a1"));
        CachedPod soft = spread("zone", "ScheduleAnyway");
        assertThat(rejections(new PodTopologySpread(), soft)).isEmpty();
        Map<String, Long> scores = scores(new PodTopologySpreadScore(), soft);
        assertThat(scores.get("b1")).isEqualTo(100);
        assertThat(scores.get("a2")).isEqualTo(scores.get("a1")).isLessThan(100);
    }

    @Test
    void preferencesOfNewAndExistingPodsAddUp() {
        String prefersDb =
                """
                podAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 10
                    podAffinityTerm: {topologyKey: zone, labelSelector: {matchLabels: {app: db}}}
                """;
        String shunsWeb =
                """
                podAntiAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 10
                    podAffinityTerm: {topologyKey: host, labelSelector: {matchLabels: {app: web}}}
                """;
        cluster.podBound(pod("default", "db", "db", "").boundTo("a1"));
        cluster.podBound(pod("default", "x", "other", shunsWeb).boundTo("a2"));
        assertThat(scores(new InterPodAffinityScore(), pod("default", "p", "web", prefersDb)))
                .isEqualTo(Map.of("a1", 100L, "a2", 0L, "b1", 0L));
    }

    private Map<String, String> rejections(FilterPlugin filter, CachedPod pod) {
        ClusterSnapshot snapshot = cluster.snapshotFor(pod);
        NodePredicate check = filter.preFilter(pod, snapshot);
        var rejections = new TreeMap<String, String>();
        for (CachedNode node : nodes(snapshot)) {
            if (check != null && check.filter(node) instanceof FilterResult.Rejected rejected) {
                rejections.put(node.name(), rejected.reasons().getFirst());
            }
        }
        return rejections;
    }

    private Map<String, Long> scores(ScorePlugin score, CachedPod pod) {
        ClusterSnapshot snapshot = cluster.snapshotFor(pod);
        assertThat(score.appliesTo(pod, snapshot)).isTrue();
        List<CachedNode> nodes = nodes(snapshot);
        long[] rated = score.score(pod, nodes, snapshot);
        var scores = new TreeMap<String, Long>();
        for (int i = 0; i < rated.length; i++) {
            scores.put(nodes.get(i).name(), rated[i]);
        }
        return scores;
    }

    private static List<CachedNode> nodes(ClusterSnapshot snapshot) {
        return IntStream.range(0, snapshot.nodes().size()).mapToObj(snapshot.nodes()::get).toList();
    }

    private static CachedPod spread(String key, String whenUnsatisfiable) {
        String spec =
                """
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: %s
                  whenUnsatisfiable: %s
                  labelSelector: {matchLabels: {app: web}}
                """
                        .formatted(key, whenUnsatisfiable);
        return read("default", "p", "web", spec);
    }

    private static CachedPod pod(String namespace, String name, String app, String affinity) {
        String spec = affinity.isEmpty() ? "" : "affinity:\n" + affinity.indent(2);
        return read(namespace, name, app, spec);
    }

    private static CachedPod read(String namespace, String name, String app, String spec) {
        String yaml =
                """
                apiVersion: v1
                kind: Pod
                metadata: {namespace: %s, name: %s, uid: uid-%s, labels: {app: %s}}
                spec:
                  containers: [{name: c, image: i}]
                %s\
                """
                        .formatted(namespace, name, name, app, spec.indent(2));
        return PodReader.read(new KubernetesSerialization().unmarshal(yaml, Pod.class));
    }
}
