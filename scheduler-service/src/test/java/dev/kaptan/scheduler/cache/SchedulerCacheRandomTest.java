package dev.kaptan.scheduler.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Compares the incrementally updated cache with a full recount after every step. */
class SchedulerCacheRandomTest {

    private static final int STEPS = 2000;

    private final SchedulerCache cluster = new SchedulerCache();
    private final Set<String> nodes = new TreeSet<>();
    private final Map<String, String> nodeOfPod = new HashMap<>();
    private final Map<String, CachedPod> pods = new HashMap<>();
    private SplittableRandom random;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 7, 20261123})
    void matchesAFullRecount(long seed) {
        random = new SplittableRandom(seed);
        for (int i = 0; i < STEPS; i++) {
            step();
            assertAgrees();
        }
    }

    private void step() {
        String node = "n" + random.nextInt(150);
        CachedPod pod =
                TestPods.owner(
                        TestPods.withRequests(
                                TestPods.pod("p" + random.nextInt(60)), 100, 1L << 20),
                        "o" + random.nextInt(4));
        switch (random.nextInt(7)) {
            case 0, 1 -> {
                cluster.putNode(TestNodes.node(node));
                nodes.add(node);
            }
            case 2 -> {
                cluster.removeNode(node);
                nodes.remove(node);
            }
            case 3 -> {
                cluster.podBound(pod.boundTo(node));
                put(pod, node);
            }
            case 4 -> {
                if (!nodeOfPod.containsKey(pod.uid())) {
                    cluster.assume(pod, node);
                    put(pod, node);
                }
            }
            case 5 -> {
                if (!cluster.forget(pod.uid()).isEmpty()) {
                    drop(pod.uid());
                }
            }
            default -> {
                cluster.podRemoved(pod.uid());
                drop(pod.uid());
            }
        }
    }

    private void put(CachedPod pod, String node) {
        nodeOfPod.put(pod.uid(), node);
        pods.put(pod.uid(), pod);
    }

    private void drop(String uid) {
        nodeOfPod.remove(uid);
        pods.remove(uid);
    }

    private void assertAgrees() {
        var counts = new HashMap<String, Integer>();
        nodeOfPod.forEach((uid, node) -> {
            counts.merge(node, 1, Integer::sum);
            counts.merge(node + "/" + pods.get(uid).owner(), 1, Integer::sum);
        });
        NodeTable table = cluster.snapshotFor(TestPods.pod("any")).nodes();
        var seen = new TreeSet<String>();
        for (int i = 0; i < table.size(); i++) {
            seen.add(table.get(i).name());
            assertAgrees(table.get(i), counts);
        }
        assertThat(seen).isEqualTo(nodes);
    }

    private void assertAgrees(CachedNode node, Map<String, Integer> counts) {
        long expected = counts.getOrDefault(node.name(), 0);
        assertEquals(expected, node.podCount());
        assertEquals(100 * expected, node.requested().cpuMillis());
        assertEquals(expected << 20, node.scoredMemoryBytes());
        for (String owner : Set.of("o0", "o1", "o2", "o3")) {
            assertEquals(
                    (int) counts.getOrDefault(node.name() + "/" + owner, 0), node.podsOf(owner));
        }
    }
}
