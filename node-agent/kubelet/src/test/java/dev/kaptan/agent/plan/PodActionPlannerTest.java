package dev.kaptan.agent.plan;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.deleted;
import static dev.kaptan.agent.testing.TestPods.pod;
import static dev.kaptan.agent.testing.TestPods.sidecar;
import static dev.kaptan.agent.testing.TestPods.withInits;
import static dev.kaptan.agent.testing.TestPods.withPhase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.FakePodRuntime;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class PodActionPlannerTest {

    private static List<PodAction> steps(FakePodRuntime podRuntime) {
        return PodActionPlanner.plan(podRuntime.view()).steps();
    }

    private static String killMessage(FakePodRuntime podRuntime) {
        return steps(podRuntime).stream()
                .filter(PodAction.KillContainers.class::isInstance)
                .map(podAction ->
                        ((PodAction.KillContainers) podAction).targets().getFirst().message())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void startsANewPodWithItsVolumesSandboxAndContainers() {
        var podRuntime = new FakePodRuntime(pod("Always", container("a"), container("b")));
        assertThat(steps(podRuntime))
                .containsExactly(
                        new PodAction.PrepareVolumes(),
                        new PodAction.CreateSandbox(0),
                        new PodAction.StartContainer("a", 0, 0),
                        new PodAction.StartContainer("b", 0, 0));
    }

    @Test
    void leavesARunningPodAlone() {
        var podRuntime =
                new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true).running("a", 0);
        assertThat(PodActionPlanner.plan(podRuntime.view())).isEqualTo(PodPlan.EMPTY);
    }

    @Test
    void startsInitContainersOneAfterTheOther() {
        var pod = withInits(pod("Always", container("a")), container("i1"), container("i2"));
        var podRuntime = new FakePodRuntime(pod);
        assertThat(steps(podRuntime))
                .endsWith(new PodAction.CreateSandbox(0), new PodAction.StartContainer("i1", 0, 0));
        podRuntime.sandbox(0, true).running("i1", 0);
        assertThat(steps(podRuntime)).isEmpty();
        var next = new FakePodRuntime(pod).sandbox(0, true).exited("i1", 0, 0);
        assertThat(steps(next))
                .containsExactly(
                        new PodAction.PrepareVolumes(), new PodAction.StartContainer("i2", 0, 0));
        next.exited("i2", 0, 0);
        assertThat(steps(next)).contains(new PodAction.StartContainer("a", 0, 0));
    }

    @Test
    void startsASidecarBeforeLaterContainersAndKeepsItRunning() {
        var pod = withInits(pod("Always", container("a")), sidecar("s"), container("i"));
        assertThat(steps(new FakePodRuntime(pod)))
                .contains(new PodAction.StartContainer("s", 0, 0));
        var started = new FakePodRuntime(pod).sandbox(0, true).running("s", 0);
        assertThat(steps(started)).contains(new PodAction.StartContainer("i", 0, 0));
        var crashed =
                new FakePodRuntime(pod)
                        .sandbox(0, true)
                        .exited("i", 0, 0)
                        .running("a", 0)
                        .exited("s", 0, 0);
        assertThat(steps(crashed)).contains(new PodAction.StartContainer("s", 1, 0));
    }

    @Test
    void terminatesANonRestartingPodWhenItsInitContainerFails() {
        var pod = withInits(pod("Never", container("a")), container("i"));
        var podRuntime = new FakePodRuntime(pod).sandbox(0, true).exited("i", 0, 1);
        assertThat(steps(podRuntime)).containsExactly(new PodAction.StopSandbox("s0"));
    }

    @Test
    void restartsByPolicy() {
        var always =
                new FakePodRuntime(pod("Always", container("a")))
                        .sandbox(0, true)
                        .exited("a", 0, 0);
        assertThat(steps(always)).contains(new PodAction.StartContainer("a", 1, 0));
        var onFailure =
                new FakePodRuntime(pod("OnFailure", container("a")))
                        .sandbox(0, true)
                        .exited("a", 0, 3);
        assertThat(steps(onFailure)).contains(new PodAction.StartContainer("a", 1, 0));
        var done =
                new FakePodRuntime(pod("OnFailure", container("a")))
                        .sandbox(0, true)
                        .exited("a", 0, 0);
        assertThat(steps(done)).containsExactly(new PodAction.StopSandbox("s0"));
        var never =
                new FakePodRuntime(pod("Never", container("a"))).sandbox(0, true).exited("a", 0, 3);
        assertThat(steps(never)).containsExactly(new PodAction.StopSandbox("s0"));
    }

    @Test
    void delaysACrashingContainerUntilItsBackoffExpires() {
        var podRuntime = new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true);
        podRuntime.exited("a", 1, 1, FakePodRuntime.NOW.minusSeconds(4));
        var backOff =
                new RestartBackoff(Duration.ofSeconds(10), FakePodRuntime.NOW.minusSeconds(5));
        podRuntime.backOffs.put("a", backOff);
        var plan = PodActionPlanner.plan(podRuntime.view());
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.backedOff())
                .containsExactly(
                        new PodPlan.BackedOffContainer(
                                "a", backOff, FakePodRuntime.NOW.plusSeconds(6)));
        assertThat(plan.nextSync()).isEqualTo(FakePodRuntime.NOW.plusSeconds(6));
    }

    @Test
    void replacesALostSandboxAndItsContainers() {
        var podRuntime =
                new FakePodRuntime(pod("Always", container("a"))).sandbox(0, false).running("a", 0);
        assertThat(steps(podRuntime))
                .satisfiesExactly(
                        podAction ->
                                assertThat(podAction)
                                        .isEqualTo(new PodAction.AnnounceSandboxChange()),
                        podAction ->
                                assertThat(podAction).isInstanceOf(PodAction.KillContainers.class),
                        podAction ->
                                assertThat(podAction).isEqualTo(new PodAction.StopSandbox("s0")),
                        podAction ->
                                assertThat(podAction).isEqualTo(new PodAction.PrepareVolumes()),
                        podAction ->
                                assertThat(podAction).isEqualTo(new PodAction.CreateSandbox(1)),
                        podAction ->
                                assertThat(podAction)
                                        .isEqualTo(new PodAction.StartContainer("a", 1, 0)));
    }

    @Test
    void replacesAContainerWhoseImageChanged() {
        var podRuntime =
                new FakePodRuntime(pod("Never", container("a"))).sandbox(0, true).running("a", 0);
        podRuntime.pod.getSpec().getContainers().getFirst().setImage("busybox:2");
        assertThat(steps(podRuntime)).contains(new PodAction.StartContainer("a", 1, 0));
        assertThat(killMessage(podRuntime))
                .isEqualTo("Container a definition changed, will be" + " restarted");
    }

    @Test
    void restartsAContainerThatFailsItsLivenessProbe() {
        var pod = pod("Always", container("a"));
        pod.getSpec().getContainers().getFirst().setLivenessProbe(new ProbeBuilder().build());
        var podRuntime = new FakePodRuntime(pod).sandbox(0, true).running("a", 0);
        podRuntime.health.put(
                podRuntime.containers.getFirst().id(),
                ProbeResults.UNPROBED.withLiveness(ProbeResults.ProbeResult.FAILURE));
        assertThat(steps(podRuntime)).contains(new PodAction.StartContainer("a", 1, 0));
        assertThat(killMessage(podRuntime))
                .isEqualTo("Container a failed liveness probe, will be" + " restarted");
    }

    @Test
    void stopsSidecarsAfterMainContainersInReverseOrder() {
        var pod =
                deleted(withInits(pod("Always", container("a")), sidecar("s1"), sidecar("s2")), 7);
        var podRuntime =
                new FakePodRuntime(pod)
                        .sandbox(0, true)
                        .running("s1", 0)
                        .running("s2", 0)
                        .running("a", 0);
        var kills =
                steps(podRuntime).stream()
                        .filter(PodAction.KillContainers.class::isInstance)
                        .flatMap(podAction ->
                                ((PodAction.KillContainers) podAction).targets().stream())
                        .toList();
        assertThat(kills)
                .extracting(target -> target.container().name() + target.order())
                .containsExactlyInAnyOrder("a0", "s21", "s12");
        assertThat(kills).allMatch(target -> target.grace().equals(Duration.ofSeconds(7)));
    }

    @Test
    void deletesTheObjectLast() {
        var podRuntime =
                new FakePodRuntime(deleted(pod("Always", container("a")), 1))
                        .sandbox(0, true)
                        .running("a", 0);
        assertThat(steps(podRuntime)).last().isEqualTo(new PodAction.DeletePodObject());
    }

    @Test
    void neverStartsAnythingOfATerminalPod() {
        for (var phase : List.of("Succeeded", "Failed")) {
            var podRuntime = new FakePodRuntime(withPhase(pod("Always", container("a")), phase));
            assertThat(steps(podRuntime)).isEmpty();
        }
    }

    @Test
    void terminatesAPodThatExceededItsDeadline() {
        Pod pod =
                new PodBuilder(pod("Always", container("a")))
                        .editSpec()
                        .withActiveDeadlineSeconds(10L)
                        .endSpec()
                        .withNewStatus()
                        .withStartTime(FakePodRuntime.NOW.minusSeconds(11).toString())
                        .endStatus()
                        .build();
        var podRuntime = new FakePodRuntime(pod).sandbox(0, true).running("a", 0);
        assertThat(steps(podRuntime)).hasSize(2).last().isEqualTo(new PodAction.StopSandbox("s0"));
    }

    @Test
    void removesOldContainerInstances() {
        var podRuntime =
                new FakePodRuntime(pod("Always", container("a")))
                        .sandbox(0, true)
                        .exited("a", 0, 1)
                        .exited("a", 1, 1)
                        .running("a", 2);
        assertThat(steps(podRuntime))
                .containsExactly(
                        new PodAction.RemoveContainer(podRuntime.containers.getFirst().id()));
    }

    @Test
    void removesEverythingOfAnOrphanedPod() {
        var podRuntime =
                new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true).running("a", 0);
        PodActionPlanner.planOrphan(podRuntime.view().observed()).forEach(podRuntime::execute);
        assertThat(podRuntime.containers).isEmpty();
        assertThat(podRuntime.sandboxes).isEmpty();
    }
}
