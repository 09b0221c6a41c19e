package dev.kaptan.controller.statefulset;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Tests that a thousand StatefulSets in random states all converge to their spec. */
class RandomStatefulSetsTest {
    private static final List<String> STATES =
            List.of(
                    "pending",
                    "unready",
                    "ready",
                    "ready",
                    "ready",
                    "failed",
                    "succeeded",
                    "ready terminating");

    @Seeded
    @Test
    void everySetConvergesToItsReplicasAndRevision() {
        for (int seed = 0; seed < Seeds.count(1000); seed++) {
            var random = new SplittableRandom(seed);
            boolean parallel = random.nextBoolean();
            int replicas = random.nextInt(6);
            var set = StatefulSetFixtures.set(replicas, parallel ? "Parallel" : "OrderedReady");
            var pods = new TreeMap<Integer, String>();
            for (int ordinal = 0; ordinal < 7; ordinal++) {
                if (random.nextInt(3) > 0) {
                    pods.put(ordinal, state(random));
                }
            }
            for (int round = 0; ; round++) {
                var plan =
                        StatefulSetPlanner.plan(
                                new StatefulSetSyncState(set, read(pods), "old", "new", NOW));
                if (plan.delete().isEmpty() && plan.create().isEmpty() && settled(pods)) {
                    break;
                }
                assertThat(round).as("seed %d rests: %s", seed, pods).isLessThan(200);
                plan.delete().forEach(pod -> terminate(pods, pod));
                for (var ordinal : plan.create()) {
                    assertThat(pods.put(ordinal, "new pending")).as("seed %d", seed).isNull();
                }
                assertThat(plan.create().size() > 1 && !parallel).as("seed %d", seed).isFalse();
                advance(pods, random);
            }
            assertThat(pods.keySet()).as("seed %d", seed).hasSize(replicas);
            assertThat(pods.values()).as("seed %d", seed).allMatch("new ready"::equals);
        }
    }

    /** An array for all replicas would exhaust the heap and crash the process. */
    @Test
    void aSetOfAnySizeIsCreatedInBursts() {
        var parallel = StatefulSetFixtures.set(Integer.MAX_VALUE, "Parallel");
        var ordered = StatefulSetFixtures.set(Integer.MAX_VALUE, "OrderedReady");
        assertThat(
                        StatefulSetPlanner.plan(
                                        new StatefulSetSyncState(
                                                parallel, List.of(), "old", "new", NOW))
                                .create())
                .hasSize(StatefulSetPlanner.BURST);
        assertThat(
                        StatefulSetPlanner.plan(
                                        new StatefulSetSyncState(
                                                ordered, List.of(), "old", "new", NOW))
                                .create())
                .containsExactly(0);
    }

    @Test
    void theLargestOrdinalIsInRangeAndRespectsThePartition() {
        var set =
                new StatefulSetBuilder(StatefulSetFixtures.set(1, "Parallel"))
                        .editSpec()
                        .withNewOrdinals()
                        .withStart(Integer.MAX_VALUE)
                        .endOrdinals()
                        .editUpdateStrategy()
                        .withNewRollingUpdate()
                        .withPartition(Integer.MAX_VALUE)
                        .endRollingUpdate()
                        .endUpdateStrategy()
                        .endSpec()
                        .build();
        var state = new StatefulSetSyncState(set, List.of(), "old", "new", NOW);
        assertThat(state.isInRange(Integer.MAX_VALUE)).isTrue();
        assertThat(state.isInRange(Integer.MAX_VALUE - 1)).isFalse();
        assertThat(state.revisionFor(Integer.MAX_VALUE)).isEqualTo("old");
    }

    private static String state(SplittableRandom random) {
        return (random.nextBoolean() ? "old " : "new ") + STATES.get(random.nextInt(STATES.size()));
    }

    private static List<Pod> read(TreeMap<Integer, String> pods) {
        var all = new ArrayList<Pod>();
        pods.forEach((ordinal, state) -> all.add(StatefulSetFixtures.pod(ordinal + " " + state)));
        return all;
    }

    private static boolean settled(TreeMap<Integer, String> pods) {
        return pods.values().stream().allMatch(state -> state.endsWith(" ready"));
    }

    private static void terminate(TreeMap<Integer, String> pods, Pod pod) {
        pods.computeIfPresent(
                Integer.parseInt(pod.getMetadata().getName().substring(2)),
                (ordinal, state) -> state + " terminating");
    }

    /** Eventually removes terminating Pods and makes running Pods ready. */
    private static void advance(TreeMap<Integer, String> pods, SplittableRandom random) {
        pods.values().removeIf(state -> state.endsWith("terminating") && random.nextBoolean());
        pods.replaceAll((ordinal, state) ->
                state.endsWith("pending") || state.endsWith("unready")
                        ? state.substring(0, 4) + (random.nextBoolean() ? "ready" : "unready")
                        : state);
    }
}
