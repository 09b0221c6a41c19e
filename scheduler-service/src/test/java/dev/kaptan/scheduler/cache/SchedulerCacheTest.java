package dev.kaptan.scheduler.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription.Readiness;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.stream.IntStream;

class SchedulerCacheTest {

    private final SchedulerCache cluster = new SchedulerCache();
    private final CachedPod pod = TestPods.withRequests(TestPods.pod("a"), 500, 1000);

    @Test
    void anAssumedPodConsumesResourcesImmediately() {
        cluster.putNode(TestNodes.node("n"));
        cluster.assume(pod, "n");
        assertThat(node("n").requested().cpuMillis()).isEqualTo(500);
        assertThat(cluster.assumedPods()).isEqualTo(1);
    }

    @Test
    void aConfirmedPodIsCountedOnce() {
        cluster.putNode(TestNodes.node("n"));
        cluster.assume(pod, "n");
        cluster.podBound(pod.boundTo("n"));
        assertThat(node("n").requested().cpuMillis()).isEqualTo(500);
        assertThat(node("n").podCount()).isEqualTo(1);
        assertThat(cluster.assumedPods()).isZero();
    }

    @Test
    void aResizeOrNewLabelsOfABoundPodWakeTheWaitingOnes() {
        var bound = pod.boundTo("n");
        var smaller = TestPods.withRequests(bound, 100, 0);
        cluster.podBound(bound);

        assertThat(cluster.podBound(bound)).isEmpty();
        assertThat(cluster.podBound(smaller)).contains(ClusterEvent.POD_FREED);
        assertThat(cluster.podBound(TestPods.labels(smaller, Map.of("a", "b"))))
                .contains(ClusterEvent.POD_ASSIGNED);
    }

    @Test
    void theApiCorrectsAWrongAssumption() {
        cluster.putNode(TestNodes.node("n"));
        cluster.putNode(TestNodes.node("m"));
        cluster.assume(pod, "n");
        cluster.podBound(pod.boundTo("m"));
        assertThat(node("n").podCount()).isZero();
        assertThat(node("m").requested().cpuMillis()).isEqualTo(500);
    }

    @Test
    void forgettingAPodFreesItsResourcesAndEmitsAnEvent() {
        cluster.putNode(TestNodes.node("n"));
        cluster.assume(pod, "n");
        assertThat(cluster.forget(pod.uid())).containsExactly(ClusterEvent.POD_FREED);
        assertThat(node("n").requested().cpuMillis()).isZero();
    }

    @Test
    void aConfirmedPodIsNotForgotten() {
        cluster.putNode(TestNodes.node("n"));
        cluster.assume(pod, "n");
        cluster.podBound(pod.boundTo("n"));
        assertThat(cluster.forget(pod.uid())).isEmpty();
        assertThat(node("n").podCount()).isEqualTo(1);
    }

    @Test
    void aPodIsNotAssumedTwice() {
        cluster.assume(pod, "n");
        assertThatThrownBy(() -> cluster.assume(pod, "n"))
                .hasMessage("Pod default/a is already bound or assumed");
    }

    @Test
    void countsPodsSeenBeforeTheirNodeWhenTheNodeIsAdded() {
        cluster.podBound(pod.boundTo("n"));
        cluster.putNode(TestNodes.node("n"));
        assertThat(node("n").podCount()).isEqualTo(1);
    }

    @Test
    void keepsThePodsOfARemovedNodeThatReturns() {
        cluster.putNode(TestNodes.node("n"));
        cluster.podBound(pod.boundTo("n"));
        cluster.removeNode("n");
        assertThat(snapshot().nodes().size()).isZero();
        cluster.putNode(TestNodes.node("n"));
        assertThat(node("n").podCount()).isEqualTo(1);
    }

    @Test
    void anEarlierSnapshotDoesNotSeeLaterChanges() {
        cluster.putNode(TestNodes.node("n"));
        ClusterSnapshot before = snapshot();
        cluster.assume(pod, "n");
        assertThat(before.nodes().get(0).podCount()).isZero();
        assertThat(snapshot().nodes().get(0).podCount()).isEqualTo(1);
    }

    @Test
    void aHeartbeatEmitsNoEvent() {
        cluster.putNode(TestNodes.node("n"));
        assertThat(cluster.putNode(TestNodes.node("n"))).isEmpty();
    }

    @Test
    void reportsWhatChangedOnANode() {
        cluster.putNode(TestNodes.withReadiness("n", Readiness.NOT_READY));
        assertThat(cluster.putNode(TestNodes.node("n")))
                .containsExactly(ClusterEvent.NODE_TAINTS_CHANGED);
        assertThat(cluster.putNode(TestNodes.withCpuAndMemory("n", 8000, 8L << 30)))
                .containsExactly(ClusterEvent.NODE_ALLOCATABLE_CHANGED);
    }

    @Test
    void countsPodsOfAnOwnerByZone() {
        cluster.putNode(TestNodes.labelled("n", Map.of("topology.kubernetes.io/zone", "east")));
        cluster.putNode(TestNodes.labelled("m", Map.of("topology.kubernetes.io/zone", "west")));
        cluster.podBound(TestPods.owner(TestPods.pod("x"), "o").boundTo("n"));
        cluster.assume(TestPods.owner(TestPods.pod("y"), "o"), "n");
        cluster.podBound(TestPods.owner(TestPods.pod("z"), "o").boundTo("m"));
        cluster.podRemoved("uid-z");
        ClusterSnapshot snapshot = cluster.snapshotFor(TestPods.owner(TestPods.pod("new"), "o"));
        assertThat(snapshot.ownPodsByZone()).isEqualTo(Map.of("east", 2));
    }

    @Test
    void movesPodCountsWhenANodeChangesZone() {
        cluster.putNode(TestNodes.labelled("n", Map.of("topology.kubernetes.io/zone", "east")));
        cluster.podBound(TestPods.owner(TestPods.pod("x"), "o").boundTo("n"));
        cluster.putNode(TestNodes.labelled("n", Map.of("topology.kubernetes.io/zone", "west")));
        ClusterSnapshot snapshot = cluster.snapshotFor(TestPods.owner(TestPods.pod("new"), "o"));
        assertThat(snapshot.ownPodsByZone()).isEqualTo(Map.of("west", 1));
    }

    @Test
    void countsTheNodesThatHaveAnImage() {
        cluster.putNode(TestNodes.withImages("n", Map.of("nginx:1.27", 5L)));
        cluster.putNode(TestNodes.withImages("m", Map.of("nginx:1.27", 5L, "busybox:1.36", 1L)));
        cluster.putNode(TestNodes.withImages("n", Map.of()));
        assertThat(snapshot().nodesByImage()).isEqualTo(Map.of("nginx:1.27", 1, "busybox:1.36", 1));
    }

    @Test
    void interleavesNodesByZone() {
        for (int i : IntStream.range(0, 6).toArray()) {
            String zone = i < 3 ? "east" : "west";
            cluster.putNode(
                    TestNodes.labelled("n" + i, Map.of("topology.kubernetes.io/zone", zone)));
        }
        NodeTable nodes = snapshot().nodes();
        assertThat(IntStream.range(0, 6).mapToObj(i -> nodes.get(i).description().zone()))
                .containsExactly("east", "west", "east", "west", "east", "west");
    }

    private ClusterSnapshot snapshot() {
        return cluster.snapshotFor(pod);
    }

    private CachedNode node(String name) {
        NodeTable nodes = snapshot().nodes();
        return IntStream.range(0, nodes.size())
                .mapToObj(nodes::get)
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
