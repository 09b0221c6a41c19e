package dev.kaptan.controller.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.SplittableRandom;

@Timeout(60)
class DeploymentPlannerTest {
    private static DeploymentModel cluster(int replicas) {
        return new DeploymentModel(new SplittableRandom(7), replicas);
    }

    private static DeploymentCondition condition(DeploymentModel cluster, String type) {
        return cluster.deployment().getStatus().getConditions().stream()
                .filter(each -> each.getType().equals(type))
                .findFirst()
                .orElse(null);
    }

    private static void strategy(
            DeploymentModel cluster, IntOrString surge, IntOrString unavailable) {
        cluster.edit(
                new DeploymentBuilder(cluster.deployment())
                        .editSpec()
                        .withNewStrategy()
                        .withType("RollingUpdate")
                        .withNewRollingUpdate()
                        .withMaxSurge(surge)
                        .withMaxUnavailable(unavailable)
                        .endRollingUpdate()
                        .endStrategy()
                        .endSpec());
    }

    @Test
    void aNewDeploymentGetsOneReplicaSetOfFullSize() {
        var cluster = cluster(3);
        cluster.settle();
        assertThat(cluster.sets()).hasSize(1);
        var set = cluster.sets().getFirst();
        assertThat(set.getMetadata().getName()).startsWith("web-");
        assertThat(set.getMetadata().getLabels()).containsKey("pod-template-hash");
        assertThat(set.getSpec().getSelector().getMatchLabels())
                .containsEntry(
                        "pod-template-hash",
                        set.getMetadata().getLabels().get("pod-template-hash"));
        assertThat(DeploymentAnnotations.of(set))
                .containsEntry("deployment.kubernetes.io/revision", "1")
                .containsEntry("deployment.kubernetes.io/desired-replicas", "3")
                .containsEntry("deployment.kubernetes.io/max-replicas", "4");
        assertThat(DeploymentAnnotations.of(cluster.deployment()))
                .containsEntry("deployment.kubernetes.io/revision", "1");
        assertThat(condition(cluster, "Available").getReason())
                .isEqualTo("MinimumReplicasAvailable");
        assertThat(condition(cluster, "Progressing").getReason())
                .isEqualTo("NewReplicaSetAvailable");
    }

    @Test
    void undoGivesTheOldReplicaSetANewRevision() {
        var cluster = cluster(3);
        cluster.settle();
        cluster.image("image:2");
        cluster.settle();
        assertThat(DeploymentAnnotations.revision(cluster.deployment())).isEqualTo(2);
        cluster.image("image:1");
        cluster.settle();

        assertThat(DeploymentAnnotations.revision(cluster.deployment())).isEqualTo(3);
        var current = cluster.rollout().newest();
        assertThat(DeploymentAnnotations.revision(current)).isEqualTo(3);
        assertThat(DeploymentAnnotations.of(current))
                .containsEntry(DeploymentAnnotations.REVISION_HISTORY, "1");
        assertThat(DeploymentSnapshot.replicas(current)).isEqualTo(3);
        assertThat(cluster.sets()).hasSize(2);
    }

    @Test
    void keepsOnlyTheHistoryLimitOfOldRevisions() {
        var cluster = cluster(2);
        for (int i = 1; i <= 6; i++) {
            cluster.image("image:" + i);
            cluster.settle();
        }
        assertThat(cluster.sets()).hasSize(3);
        assertThat(cluster.sets())
                .extracting(DeploymentAnnotations::revision)
                .containsExactlyInAnyOrder(4L, 5L, 6L);
    }

    @Test
    void recreateTerminatesOldPodsBeforeCreatingNewOnes() {
        var cluster = cluster(3);
        cluster.edit(
                new DeploymentBuilder(cluster.deployment())
                        .editSpec()
                        .withNewStrategy()
                        .withType("Recreate")
                        .endStrategy()
                        .endSpec());
        cluster.settle();
        cluster.image("image:2");
        cluster.reconcile();
        assertThat(cluster.total()).as("the old are scaled down").isZero();
        assertThat(cluster.sets()).as("the new waits for their end").hasSize(1);
        cluster.settle();
        assertThat(cluster.sets()).hasSize(2);
        assertThat(DeploymentSnapshot.replicas(cluster.rollout().newest())).isEqualTo(3);
    }

    @Test
    void aPausedDeploymentScalesButDoesNotRoll() {
        var cluster = cluster(4);
        cluster.settle();
        cluster.pause(true);
        cluster.image("image:2");
        cluster.replicas(6);
        cluster.settle();
        assertThat(cluster.sets()).hasSize(1);
        assertThat(cluster.total()).isEqualTo(6);
        assertThat(condition(cluster, "Progressing").getReason()).isEqualTo("DeploymentPaused");

        cluster.pause(false);
        cluster.settle();
        assertThat(DeploymentSnapshot.replicas(cluster.rollout().newest())).isEqualTo(6);
        assertThat(condition(cluster, "Progressing").getReason())
                .isEqualTo("NewReplicaSetAvailable");
    }

    @Test
    void scalingDuringARolloutKeepsTheProportions() {
        var cluster = cluster(10);
        strategy(cluster, new IntOrString(3), new IntOrString(2));
        cluster.settle();
        cluster.image("image:2");
        // Run until the new ReplicaSet has 5 and the old one 8, as in upstream's documentation.
        for (int i = 0; i < 10; i++) {
            cluster.reconcile();
            cluster.observe();
        }
        var before = cluster.describe();
        assertThat(before).contains(" 8/").contains(" 5/");
        cluster.replicas(15);
        for (int i = 0; i < 10; i++) {
            cluster.reconcile();
        }
        assertThat(cluster.total()).isEqualTo(18);
        assertThat(cluster.describe()).contains(" 11/").contains(" 7/");
    }

    @Test
    void aStalledRolloutTimesOut() {
        var cluster = cluster(3);
        cluster.reconcile();
        cluster.reconcile();
        var plan = DeploymentPlanner.plan(cluster.rollout());
        assertThat(plan.requeueAfter()).isBetween(Duration.ofSeconds(599), Duration.ofSeconds(602));
        cluster.advanceTime(plan.requeueAfter());
        cluster.reconcile();
        assertThat(condition(cluster, "Progressing").getReason())
                .isEqualTo("ProgressDeadlineExceeded");
        assertThat(condition(cluster, "Progressing").getStatus()).isEqualTo("False");
        assertThat(DeploymentPlanner.plan(cluster.rollout()).requeueAfter()).isNull();
        assertThat(DeploymentPlanner.plan(cluster.rollout()).steps()).isEmpty();
    }

    @Test
    void percentagesRoundForSafety() {
        var cluster = cluster(10);
        strategy(cluster, new IntOrString("25%"), new IntOrString("25%"));
        assertThat(cluster.rollout().bounds()).isEqualTo(new RolloutBounds(3, 2));
        strategy(cluster, new IntOrString("0%"), new IntOrString("5%"));
        assertThat(cluster.rollout().bounds()).isEqualTo(new RolloutBounds(0, 1));
    }

    /**
     * Applies random edits at random times: the rollout always stays within bounds and finally
     * converges.
     */
    @Seeded
    @Test
    void staysWithinItsBoundsAndConvergesForAnyEdits() {
        for (int round = 0; round < Seeds.count(150); round++) {
            long seed = System.nanoTime() + round;
            var random = new SplittableRandom(seed);
            var cluster = new DeploymentModel(random, random.nextInt(0, 12));
            var surge = new IntOrString(random.nextInt(0, 4));
            strategy(
                    cluster,
                    surge,
                    new IntOrString(random.nextInt(surge.getIntVal() == 0 ? 1 : 0, 4)));
            try {
                cluster.settle();
                for (int edit = 0; edit < 6; edit++) {
                    rollBetweenEdits(cluster, random);
                }
                cluster.pause(false);
                cluster.settle();
                assertSettled(cluster);
            } catch (AssertionError failed) {
                throw new AssertionError("seed " + seed + ": " + failed.getMessage(), failed);
            }
        }
    }

    private static void rollBetweenEdits(DeploymentModel cluster, SplittableRandom random) {
        switch (random.nextInt(4)) {
            case 0 -> cluster.replicas(random.nextInt(0, 12));
            case 1 -> cluster.pause(random.nextBoolean());
            default -> {
                cluster.image("image:" + random.nextInt(5));
                assertRollsWithinBounds(cluster, random);
            }
        }
        int steps = random.nextInt(0, 6);
        for (int i = 0; i < steps; i++) {
            cluster.reconcile();
            if (random.nextBoolean()) {
                cluster.advancePods();
            }
        }
    }

    /** Starting from a stable state, a template change never exceeds maxUnavailable or maxSurge. */
    private static void assertRollsWithinBounds(DeploymentModel cluster, SplittableRandom random) {
        int desired = RolloutBounds.replicas(cluster.deployment().getSpec());
        var bounds = cluster.rollout().bounds();
        boolean settledBefore = cluster.total() == desired && cluster.available() == desired;
        int steps = random.nextInt(0, 20);
        for (int i = 0; settledBefore && i < steps; i++) {
            cluster.reconcile();
            assertThat(cluster.total()).isLessThanOrEqualTo(desired + bounds.surge());
            assertThat(cluster.available()).isGreaterThanOrEqualTo(desired - bounds.unavailable());
            if (random.nextBoolean()) {
                cluster.advancePods();
            }
        }
    }

    private static void assertSettled(DeploymentModel cluster) {
        int desired = RolloutBounds.replicas(cluster.deployment().getSpec());
        assertThat(DeploymentSnapshot.replicas(cluster.rollout().newest())).isEqualTo(desired);
        assertThat(cluster.total()).isEqualTo(desired);
        assertThat(condition(cluster, "Progressing").getReason())
                .isEqualTo("NewReplicaSetAvailable");
        assertThat(DeploymentPlanner.plan(cluster.rollout()).steps()).isEmpty();
    }

    @Test
    void aRolloutWhoseFirstStatusWasLostStillMissesItsDeadline() {
        var cluster = cluster(1);
        cluster.edit(
                new DeploymentBuilder(cluster.deployment())
                        .editSpec()
                        .withNewStrategy()
                        .withType("Recreate")
                        .endStrategy()
                        .endSpec());
        cluster.settle();
        var completed = cluster.deployment().getStatus().getConditions();
        cluster.image("image:2");
        cluster.reconcile();
        cluster.sets().getFirst().setStatus(null);
        cluster.reconcile();
        assertThat(cluster.sets()).hasSize(2);
        cluster.deployment().getStatus().setConditions(completed);

        cluster.reconcile();
        cluster.advanceTime(Duration.ofSeconds(601));
        cluster.reconcile();

        assertThat(condition(cluster, "Progressing").getReason())
                .isEqualTo("ProgressDeadlineExceeded");
    }
}
