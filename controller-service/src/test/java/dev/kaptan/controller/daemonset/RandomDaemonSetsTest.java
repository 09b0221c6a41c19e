package dev.kaptan.controller.daemonset;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Tests that a thousand DaemonSets in random states all converge. */
class RandomDaemonSetsTest {
    private static final List<String> NODES = List.of("a", "b", "c", "d", "e");
    private static final List<String> STATES =
            List.of("unready", "ready", "ready", "failed", "succeeded", "ready terminating");

    @Seeded
    @Test
    void everyNodeEndsWithOnePodOfTheNewRevision() {
        var parsed = new HashMap<String, Pod>(); // shared, because building Pods is slow
        for (int seed = 0; seed < Seeds.count(1000); seed++) {
            var random = new SplittableRandom(seed);
            boolean surge = random.nextBoolean();
            var set =
                    UpstreamDaemonSetTest.set(
                            surge ? "0" : "" + random.nextInt(1, 4),
                            surge ? "" + random.nextInt(1, 4) : "0");
            var nodes = NODES.stream().map(UpstreamDaemonSetTest::node).toList();
            var pods = new ArrayList<String>();
            for (var node : NODES) {
                Stream.of("old", "new")
                        .filter(revision -> random.nextBoolean())
                        .map(revision -> node + " " + revision + " " + any(random))
                        .forEach(pods::add);
            }
            for (int round = 0; ; round++) {
                var all =
                        pods.stream()
                                .map(text ->
                                        parsed.computeIfAbsent(text, UpstreamDaemonSetTest::pod))
                                .toList();
                var plan = DaemonSetPlanner.plan(DaemonSetSnapshot.of(set, nodes, all, "new", NOW));
                if (plan.isEmpty() && pods.stream().allMatch(pod -> pod.endsWith(" ready"))) {
                    break;
                }
                assertThat(round).as("seed %d rests: %s", seed, pods).isLessThan(300);
                for (int i = 0; i < all.size(); i++) {
                    if (names(plan.delete()).contains(all.get(i).getMetadata().getName())) {
                        pods.set(i, pods.get(i) + " terminating");
                    }
                }
                plan.createOn().forEach(node -> pods.add(node + " new unready"));
                pods.removeIf(pod -> pod.endsWith("terminating") && random.nextBoolean());
                pods.replaceAll(pod ->
                        pod.endsWith("unready") && random.nextBoolean()
                                ? pod.replace("unready", "ready")
                                : pod);
            }
            assertThat(pods)
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            NODES.stream().map(node -> node + " new ready").toList());
        }
    }

    private static String any(SplittableRandom random) {
        return STATES.get(random.nextInt(STATES.size()));
    }

    private static List<String> names(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName()).toList();
    }
}
