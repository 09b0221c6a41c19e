package dev.kaptan.agent.plan;

import dev.kaptan.agent.testing.FakePodRuntime;
import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.deleted;
import static dev.kaptan.agent.testing.TestPods.pod;
import static dev.kaptan.agent.testing.TestPods.sidecar;
import static dev.kaptan.agent.testing.TestPods.withInits;
import static dev.kaptan.agent.testing.TestPods.withPhase;

import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class PodActionPlannerTest {

    private static List<PodAction> steps(FakePodRuntime world) {
        return PodActionPlanner.plan(world.view()).steps();
    }

    private static String killMessage(FakePodRuntime world) {
        return steps(world).stream()
                .filter(PodAction.KillContainers.class::isInstance)
                .map(step -> ((PodAction.KillContainers) step).targets().getFirst().message())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void startsANewPodWithItsVolumesSandboxAndContainers() {
        var world = new FakePodRuntime(pod("Always", container("a"), container("b")));
        assertThat(steps(world))
                .containsExactly(
                        new PodAction.PrepareVolumes(),
                        new PodAction.CreateSandbox(0),
                        new PodAction.StartContainer("a", 0),
                        new PodAction.StartContainer("b", 0));
    }

    @Test
    void leavesARunningPodAlone() {
        var world = new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true).running("a", 0);
        assertThat(PodActionPlanner.plan(world.view())).isEqualTo(PodPlan.NOTHING);
    }

    @Test
    void startsInitContainersOneAfterTheOther() {
        var pod = withInits(pod("Always", container("a")), container("i1"), container("i2"));
        var world = new FakePodRuntime(pod);
        assertThat(steps(world)).endsWith(new PodAction.CreateSandbox(0), new PodAction.StartContainer("i1", 0));
        world.sandbox(0, true).running("i1", 0);
        assertThat(steps(world)).isEmpty();
        var next = new FakePodRuntime(pod).sandbox(0, true).exited("i1", 0, 0);
        assertThat(steps(next)).containsExactly(new PodAction.PrepareVolumes(), new PodAction.StartContainer("i2", 0));
        next.exited("i2", 0, 0);
        assertThat(steps(next)).contains(new PodAction.StartContainer("a", 0));
    }

    @Test
    void startsASidecarBeforeWhatFollowsItAndKeepsItAlive() {
        var pod = withInits(pod("Always", container("a")), sidecar("s"), container("i"));
        assertThat(steps(new FakePodRuntime(pod))).contains(new PodAction.StartContainer("s", 0));
        var started = new FakePodRuntime(pod).sandbox(0, true).running("s", 0);
        assertThat(steps(started)).contains(new PodAction.StartContainer("i", 0));
        var crashed =
                new FakePodRuntime(pod).sandbox(0, true).exited("i", 0, 0).running("a", 0).exited("s", 0, 0);
        assertThat(steps(crashed)).contains(new PodAction.StartContainer("s", 1));
    }

    @Test
    void endsAPodThatNeverRestartsWhenItsInitContainerFails() {
        var pod = withInits(pod("Never", container("a")), container("i"));
        var world = new FakePodRuntime(pod).sandbox(0, true).exited("i", 0, 1);
        assertThat(steps(world)).containsExactly(new PodAction.StopSandbox("s0"));
    }

    @Test
    void restartsByPolicy() {
        var always = new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true).exited("a", 0, 0);
        assertThat(steps(always)).contains(new PodAction.StartContainer("a", 1));
        var onFailure =
                new FakePodRuntime(pod("OnFailure", container("a"))).sandbox(0, true).exited("a", 0, 3);
        assertThat(steps(onFailure)).contains(new PodAction.StartContainer("a", 1));
        var done = new FakePodRuntime(pod("OnFailure", container("a"))).sandbox(0, true).exited("a", 0, 0);
        assertThat(steps(done)).containsExactly(new PodAction.StopSandbox("s0"));
        var never = new FakePodRuntime(pod("Never", container("a"))).sandbox(0, true).exited("a", 0, 3);
        assertThat(steps(never)).containsExactly(new PodAction.StopSandbox("s0"));
    }

    @Test
    void holdsACrashingContainerUntilItsBackOffHasPassed() {
        var world = new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true);
        world.exited("a", 1, 1, FakePodRuntime.NOW.minusSeconds(4));
        var backOff = new RestartBackoff(Duration.ofSeconds(10), FakePodRuntime.NOW.minusSeconds(5));
        world.backOffs.put("a", backOff);
        var plan = PodActionPlanner.plan(world.view());
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.held())
                .containsExactly(new PodPlan.BackedOffContainer("a", backOff, FakePodRuntime.NOW.plusSeconds(6)));
        assertThat(plan.again()).isEqualTo(FakePodRuntime.NOW.plusSeconds(6));
    }

    @Test
    void replacesALostSandboxAndWhatRanInIt() {
        var world = new FakePodRuntime(pod("Always", container("a"))).sandbox(0, false).running("a", 0);
        assertThat(steps(world))
                .satisfiesExactly(
                        step -> assertThat(step).isEqualTo(new PodAction.AnnounceSandboxChange()),
                        step -> assertThat(step).isInstanceOf(PodAction.KillContainers.class),
                        step -> assertThat(step).isEqualTo(new PodAction.StopSandbox("s0")),
                        step -> assertThat(step).isEqualTo(new PodAction.PrepareVolumes()),
                        step -> assertThat(step).isEqualTo(new PodAction.CreateSandbox(1)),
                        step -> assertThat(step).isEqualTo(new PodAction.StartContainer("a", 1)));
    }

    @Test
    void replacesAContainerWhoseImageChanged() {
        var world = new FakePodRuntime(pod("Never", container("a"))).sandbox(0, true).running("a", 0);
        world.pod.getSpec().getContainers().getFirst().setImage("busybox:2");
        assertThat(steps(world)).contains(new PodAction.StartContainer("a", 1));
        assertThat(killMessage(world))
                .isEqualTo("Container a definition changed, will be" + " restarted");
    }

    @Test
    void restartsAContainerThatFailsItsLivenessProbe() {
        var pod = pod("Always", container("a"));
        pod.getSpec().getContainers().getFirst().setLivenessProbe(new ProbeBuilder().build());
        var world = new FakePodRuntime(pod).sandbox(0, true).running("a", 0);
        world.health.put(
                world.containers.getFirst().id(),
                ProbeResults.UNPROBED.withLiveness(ProbeResults.ProbeResult.FAILURE));
        assertThat(steps(world)).contains(new PodAction.StartContainer("a", 1));
        assertThat(killMessage(world))
                .isEqualTo("Container a failed liveness probe, will be" + " restarted");
    }

    @Test
    void endsSidecarsAfterMainContainersInReverseOrder() {
        var pod =
                deleted(withInits(pod("Always", container("a")), sidecar("s1"), sidecar("s2")), 7);
        var world =
                new FakePodRuntime(pod).sandbox(0, true).running("s1", 0).running("s2", 0).running("a", 0);
        var kills =
                steps(world).stream()
                        .filter(PodAction.KillContainers.class::isInstance)
                        .flatMap(step -> ((PodAction.KillContainers) step).targets().stream())
                        .toList();
        assertThat(kills)
                .extracting(target -> target.container().name() + target.turn())
                .containsExactlyInAnyOrder("a0", "s21", "s12");
        assertThat(kills).allMatch(target -> target.grace().equals(Duration.ofSeconds(7)));
    }

    @Test
    void deletesTheObjectLast() {
        var world =
                new FakePodRuntime(deleted(pod("Always", container("a")), 1))
                        .sandbox(0, true)
                        .running("a", 0);
        assertThat(steps(world)).last().isEqualTo(new PodAction.DeletePodObject());
    }

    @Test
    void neverStartsAnythingOfATerminalPod() {
        for (var phase : List.of("Succeeded", "Failed")) {
            var world = new FakePodRuntime(withPhase(pod("Always", container("a")), phase));
            assertThat(steps(world)).isEmpty();
        }
    }

    @Test
    void endsAPodThatOutlivedItsDeadline() {
        Pod pod =
                new PodBuilder(pod("Always", container("a")))
                        .editSpec()
                        .withActiveDeadlineSeconds(10L)
                        .endSpec()
                        .withNewStatus()
                        .withStartTime(FakePodRuntime.NOW.minusSeconds(11).toString())
                        .endStatus()
                        .build();
        var world = new FakePodRuntime(pod).sandbox(0, true).running("a", 0);
        assertThat(steps(world)).hasSize(2).last().isEqualTo(new PodAction.StopSandbox("s0"));
    }

    @Test
    void removesOldRuns() {
        var world =
                new FakePodRuntime(pod("Always", container("a")))
                        .sandbox(0, true)
                        .exited("a", 0, 1)
                        .exited("a", 1, 1)
                        .running("a", 2);
        assertThat(steps(world))
                .containsExactly(new PodAction.RemoveContainer(world.containers.getFirst().id()));
    }

    @Test
    void removesEverythingOfAPodThatTheApiForgot() {
        var world = new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true).running("a", 0);
        PodActionPlanner.planOrphan(world.view().observed()).forEach(world::carryOut);
        assertThat(world.containers).isEmpty();
        assertThat(world.sandboxes).isEmpty();
    }
}
