package dev.kaptan.agent.plan;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.FakePodRuntime;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class EphemeralContainersTest {

    private static final Pod POD =
            new PodBuilder(pod("Never", container("a")))
                    .editSpec()
                    .addNewEphemeralContainer()
                    .withName("debug")
                    .withImage("busybox:1.36")
                    .withTargetContainerName("a")
                    .endEphemeralContainer()
                    .endSpec()
                    .build();

    private static List<PodAction> steps(FakePodRuntime podRuntime) {
        return PodActionPlanner.plan(podRuntime.view()).steps();
    }

    @Test
    void startsOnceInARunningPod() {
        var podRuntime = new FakePodRuntime(POD).sandbox(0, true).running("a", 0);
        assertThat(steps(podRuntime))
                .containsExactly(
                        new PodAction.PrepareVolumes(),
                        new PodAction.StartContainer("debug", 0, 0));
        podRuntime.exited("debug", 0, 1);
        assertThat(steps(podRuntime)).isEmpty();
    }

    @Test
    void waitsForTheSandbox() {
        assertThat(steps(new FakePodRuntime(POD)))
                .doesNotContain(new PodAction.StartContainer("debug", 0, 0));
    }

    @Test
    void doesNotKeepThePodRunning() {
        var podRuntime =
                new FakePodRuntime(POD).sandbox(0, true).exited("a", 0, 0).running("debug", 0);
        assertThat(steps(podRuntime)).anyMatch(PodAction.KillContainers.class::isInstance);
    }
}
