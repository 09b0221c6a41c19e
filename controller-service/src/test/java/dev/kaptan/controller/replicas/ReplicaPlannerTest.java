package dev.kaptan.controller.replicas;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.meta.Condition;
import dev.kaptan.controller.pods.PodDeletionOrder;
import dev.kaptan.controller.pods.PodFixtures;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

class ReplicaPlannerTest {

    private final Map<String, Pod> created = new HashMap<>();

    static ReplicaOwner owner(int replicas, int minReadySeconds) {
        return new ReplicaSetAdapter().view(set(replicas, minReadySeconds));
    }

    private static ReplicaSet set(int replicas, int minReadySeconds) {
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withNamespace("space")
                .withName("set")
                .withUid("owner")
                .withGeneration(3L)
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withMinReadySeconds(minReadySeconds)
                .withNewSelector()
                .withMatchLabels(Map.of("app", "web"))
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(Map.of("app", "web", "extra", "yes"))
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static ReplicaScalingStep plan(ReplicaOwner owner, List<Pod> owned) {
        return ReplicaPlanner.plan(owner, owned, owned, NOW);
    }

    @Test
    void createsMissingPods() {
        assertThat(plan(owner(3, 0), List.of(PodFixtures.pending("a"))))
                .isEqualTo(new ReplicaScalingStep.CreatePods(2));
    }

    @Test
    void neverWritesMoreThanABurst() {
        assertThat(plan(owner(2000, 0), List.of()))
                .isEqualTo(new ReplicaScalingStep.CreatePods(500));
    }

    @Test
    void aFinishedOrTerminatingPodIsReplaced() {
        var owned =
                List.of(
                        PodFixtures.phase(PodFixtures.running("failed", "n"), "Failed"),
                        PodFixtures.terminating(PodFixtures.running("leaving", "n")));
        assertThat(plan(owner(2, 0), owned)).isEqualTo(new ReplicaScalingStep.CreatePods(2));
    }

    @Test
    void aPodThatItsNodeRejectedIsNotReplacedImmediately() {
        var rejected = PodFixtures.phase(PodFixtures.running("refused", "n"), "Failed");
        rejected.getMetadata().setCreationTimestamp(NOW.toString());
        rejected.getStatus().setReason("OutOfcpu");
        rejected.getStatus().setStartTime(null);
        var owned = List.of(rejected);
        assertThat(plan(owner(1, 0), owned)).isEqualTo(new ReplicaScalingStep.NoAction());
        assertThat(ReplicaPlanner.requeueAfter(owner(1, 0), owned, NOW))
                .isEqualTo(Duration.ofSeconds(1));
        assertThat(ReplicaPlanner.plan(owner(1, 0), owned, owned, NOW.plusSeconds(1)))
                .isEqualTo(new ReplicaScalingStep.CreatePods(1));
    }

    @Test
    void aDeletedOwnerPlansNothing() {
        var deleted =
                new ReplicaSetBuilder(set(3, 0))
                        .editMetadata()
                        .withDeletionTimestamp("2026-01-01T00:00:00Z")
                        .endMetadata()
                        .build();
        assertThat(plan(new ReplicaSetAdapter().view(deleted), List.of()))
                .isEqualTo(new ReplicaScalingStep.NoAction());
    }

    @Test
    void deletesPodsInDeletionOrder() {
        var veteran = PodFixtures.ready("veteran", "n1", NOW.minus(Duration.ofDays(30)));
        var crowded = PodFixtures.ready("crowded", "n2", NOW.minus(Duration.ofDays(30)));
        var neighbour = PodFixtures.ready("neighbour", "n2", NOW.minus(Duration.ofDays(60)));
        var fresh = PodFixtures.ready("fresh", "n3", NOW.minus(Duration.ofSeconds(1)));
        var starting = PodFixtures.running("starting", "n4");
        var assigned = PodFixtures.phase(PodFixtures.running("assigned", "n5"), "Pending");
        var unassigned = PodFixtures.pending("unassigned");
        var all = List.of(veteran, crowded, neighbour, fresh, starting, assigned, unassigned);
        var order = all.stream().sorted(PodDeletionOrder.comparator(all, NOW)).toList();
        assertThat(order)
                .extracting(pod -> pod.getMetadata().getName())
                .startsWith("unassigned", "assigned", "starting")
                .endsWith("fresh", "veteran");
        assertThat(order.indexOf(crowded)).isLessThan(order.indexOf(fresh));
    }

    @Test
    void deletionCostTakesPrecedenceOverPodsPerNode() {
        var cheap = PodFixtures.ready("cheap", "n1", NOW);
        cheap.getMetadata()
                .setAnnotations(Map.of("controller.kubernetes.io/pod-deletion-cost", "-5"));
        var crowded1 = PodFixtures.ready("crowded1", "n2", NOW);
        var crowded2 = PodFixtures.ready("crowded2", "n2", NOW);
        var all = List.of(crowded1, crowded2, cheap);
        assertThat(all.stream().min(PodDeletionOrder.comparator(all, NOW))).contains(cheap);
    }

    @Test
    void theStatusCountsTheExistingPods() {
        var owned =
                List.of(
                        PodFixtures.ready("new", "n", NOW.minusSeconds(5)),
                        PodFixtures.labelled(
                                PodFixtures.ready("old", "n", NOW.minusSeconds(60)),
                                Map.of("app", "web", "extra", "yes")),
                        PodFixtures.pending("pending"),
                        PodFixtures.terminating(PodFixtures.running("leaving", "n")));
        var status = ReplicaPlanner.status(owner(3, 10), owned, null, NOW);
        assertThat(status).isEqualTo(new ReplicaStatus(3, 1, 2, 1, 1, 3, List.of()));
        assertThat(ReplicaPlanner.untilAvailable(owner(3, 10), owned, NOW))
                .isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void aFailureStaysInTheConditionsUntilResolved() {
        var failure = new ReplicaFailure("FailedCreate", new IllegalStateException("quota"));
        var status = ReplicaPlanner.status(owner(3, 0), List.of(), failure, NOW);
        assertThat(status.conditions())
                .containsExactly(
                        new Condition(
                                "ReplicaFailure",
                                "True",
                                "FailedCreate",
                                "quota",
                                "2026-01-01T00:00:00Z"));
    }

    /** From any state, executing the plans leaves nothing to plan. */
    @Seeded
    @Test
    void convergesFromAnyStateInFewSteps() {
        long seed = System.nanoTime();
        var random = new SplittableRandom(seed);
        var pool = randomPods(random, 3000); // shared, because building Pods is slow
        for (int round = 0; round < Seeds.count(300); round++) {
            var owner = owner(random.nextInt(0, 1200), 0);
            Collections.shuffle(pool, random);
            var pods = new ArrayList<>(pool.subList(0, random.nextInt(0, 1200)));
            for (int steps = 0; execute(plan(owner, pods), pods); steps++) {
                assertThat(steps).as("seed %d", seed).isLessThan(5);
            }
            assertThat(pods.stream().filter(PodStatusQueries::isActive).count())
                    .as("seed %d", seed)
                    .isEqualTo(owner.replicas());
        }
    }

    private static List<Pod> randomPods(SplittableRandom random, int count) {
        var pods = new ArrayList<Pod>();
        for (int i = 0; i < count; i++) {
            var pod = PodFixtures.running("pod" + i, "node" + random.nextInt(5));
            pods.add(
                    switch (random.nextInt(5)) {
                        case 0 -> PodFixtures.pending("pod" + i);
                        case 1 ->
                                PodFixtures.ready(pod, NOW.minusSeconds(random.nextInt(1, 10_000)));
                        case 2 -> PodFixtures.terminating(pod);
                        case 3 ->
                                PodFixtures.phase(
                                        pod, random.nextBoolean() ? "Failed" : "Succeeded");
                        default -> pod;
                    });
        }
        return pods;
    }

    private boolean execute(ReplicaScalingStep step, List<Pod> pods) {
        switch (step) {
            case ReplicaScalingStep.CreatePods(int count) -> {
                for (int i = 0; i < count; i++) {
                    pods.add(created.computeIfAbsent("new" + pods.size(), PodFixtures::pending));
                }
            }
            case ReplicaScalingStep.DeletePods(List<Pod> victims) -> {
                // Pod.equals compares every field, which is slow for this many.
                var deleted = Collections.newSetFromMap(new IdentityHashMap<Pod, Boolean>());
                deleted.addAll(victims);
                pods.removeAll(deleted);
            }
            case ReplicaScalingStep.NoAction nothing -> {
                return false;
            }
        }
        return true;
    }
}
