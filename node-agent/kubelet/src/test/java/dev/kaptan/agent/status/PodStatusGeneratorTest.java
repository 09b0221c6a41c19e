package dev.kaptan.agent.status;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.deleted;
import static dev.kaptan.agent.testing.TestPods.pod;
import static dev.kaptan.agent.testing.TestPods.withInits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.plan.ContainerStartFailure;
import dev.kaptan.agent.plan.PodActionPlanner;
import dev.kaptan.agent.plan.RestartBackoff;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.VolumeMountStatus;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class PodStatusGeneratorTest {

    private static PodStatus status(FakePodRuntime podRuntime) {
        var view = podRuntime.view();
        return PodStatusGenerator.of(
                new PodStatusInput(
                        view,
                        PodActionPlanner.plan(view),
                        Map.of(),
                        List.of("192.168.0.1"),
                        "containerd",
                        FakePodRuntime.NOW,
                        false));
    }

    private static PodCondition condition(PodStatus status, String type) {
        return status.getConditions().stream()
                .filter(c -> c.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aPodWithoutASandboxIsPendingAndItsContainersAreBeingCreated() {
        var status = status(new FakePodRuntime(pod("Always", container("a"), container("b"))));
        assertThat(status.getPhase()).isEqualTo("Pending");
        assertThat(status.getContainerStatuses().getFirst().getState().getWaiting().getReason())
                .isEqualTo("ContainerCreating");
        var ready = condition(status, "Ready");
        assertThat(ready.getStatus()).isEqualTo("False");
        assertThat(ready.getReason()).isEqualTo("ContainersNotReady");
        assertThat(ready.getMessage()).isEqualTo("containers with unready status: [a b]");
        assertThat(condition(status, "PodReadyToStartContainers").getStatus()).isEqualTo("False");
        assertThat(condition(status, "PodScheduled").getStatus()).isEqualTo("True");
    }

    @Test
    void aContainerThatStoppedWithItsNodeShowsNoErrorUnlessItHasEnded() {
        var restarting =
                new FakePodRuntime(pod("Always", container("a")))
                        .sandbox(0, false)
                        .exited("a", 0, 143);
        var container = status(restarting).getContainerStatuses().getFirst();
        assertThat(container.getState().getWaiting().getReason()).isEqualTo("ContainerCreating");
        assertThat(container.getLastState().getTerminated().getExitCode()).isEqualTo(143);
        assertThat(status(restarting).getPhase()).isEqualTo("Running");

        var ended =
                new FakePodRuntime(pod("Never", container("a")))
                        .sandbox(0, false)
                        .exited("a", 0, 143);
        assertThat(
                        status(ended)
                                .getContainerStatuses()
                                .getFirst()
                                .getState()
                                .getTerminated()
                                .getReason())
                .isEqualTo("Error");
    }

    @Test
    void reportsRecursiveReadOnlyMounts() {
        var app =
                new ContainerBuilder(container("a"))
                        .addNewVolumeMount()
                        .withName("v")
                        .withMountPath("/v")
                        .withReadOnly(true)
                        .endVolumeMount()
                        .addNewVolumeMount()
                        .withName("w")
                        .withMountPath("/w")
                        .endVolumeMount()
                        .build();
        var podRuntime = new FakePodRuntime(pod("Always", app)).sandbox(0, true).running("a", 0);
        var mounts = status(podRuntime).getContainerStatuses().getFirst().getVolumeMounts();
        assertThat(mounts)
                .extracting(VolumeMountStatus::getRecursiveReadOnly)
                .containsExactly("Disabled", null);
        podRuntime.containers.replaceAll(PodStatusGeneratorTest::recursive);
        mounts = status(podRuntime).getContainerStatuses().getFirst().getVolumeMounts();
        assertThat(mounts)
                .extracting(VolumeMountStatus::getRecursiveReadOnly)
                .containsExactly("Enabled", null);
    }

    private static Container recursive(Container created) {
        var labels = new HashMap<>(created.labels());
        labels.put(ContainerLabels.RECURSIVE_READ_ONLY, "0");
        return new Container(
                created.id(),
                created.sandboxId(),
                created.pod(),
                created.name(),
                created.attempt(),
                created.imageId(),
                created.imageReference(),
                created.state(),
                labels,
                created.createdAt());
    }

    @Test
    void aRunningPodIsReadyAndHasItsAddresses() {
        var status =
                status(
                        new FakePodRuntime(pod("Always", container("a")))
                                .sandbox(0, true)
                                .running("a", 2));
        assertThat(status.getPhase()).isEqualTo("Running");
        assertThat(condition(status, "Ready").getStatus()).isEqualTo("True");
        assertThat(status.getPodIP()).isEqualTo("10.244.0.2");
        assertThat(status.getHostIP()).isEqualTo("192.168.0.1");
        assertThat(status.getQosClass()).isEqualTo("BestEffort");
        var container = status.getContainerStatuses().getFirst();
        assertThat(container.getRestartCount()).isEqualTo(2);
        assertThat(container.getState().getRunning().getStartedAt())
                .isEqualTo("2026-01-01T11:59:00Z");
    }

    @Test
    void aMainContainerWaitsForInitContainersByName() {
        var pod = withInits(pod("Always", container("a")), container("i"));
        var status = status(new FakePodRuntime(pod).sandbox(0, true).running("i", 0));
        assertThat(status.getPhase()).isEqualTo("Pending");
        assertThat(status.getContainerStatuses().getFirst().getState().getWaiting().getReason())
                .isEqualTo("PodInitializing");
        assertThat(condition(status, "Initialized").getMessage())
                .isEqualTo("containers with incomplete status: [i]");
    }

    @Test
    void aCrashLoopShowsTheExitAndThenTheBackoff() {
        var podRuntime = new FakePodRuntime(pod("Always", container("app"))).sandbox(0, true);
        podRuntime.exited("app", 1, 7, FakePodRuntime.NOW.minusSeconds(1));
        podRuntime.backOffs.put(
                "app",
                new RestartBackoff(Duration.ofSeconds(160), FakePodRuntime.NOW.minusSeconds(2)));
        podRuntime.pod.setStatus(status(podRuntime));
        assertThat(
                        podRuntime
                                .pod
                                .getStatus()
                                .getContainerStatuses()
                                .getFirst()
                                .getState()
                                .getTerminated()
                                .getExitCode())
                .isEqualTo(7);

        var status = status(podRuntime);
        assertThat(status.getPhase()).isEqualTo("Running");
        var container = status.getContainerStatuses().getFirst();
        assertThat(container.getState().getWaiting().getReason()).isEqualTo("CrashLoopBackOff");
        assertThat(container.getState().getWaiting().getMessage())
                .isEqualTo(
                        "back-off 2m40s restarting failed container=app pod=x_ns(%s)"
                                .formatted(podRuntime.pod.getMetadata().getUid()));
        assertThat(container.getLastState().getTerminated().getExitCode()).isEqualTo(7);
        assertThat(container.getLastState().getTerminated().getReason()).isEqualTo("Error");
    }

    @Test
    void aFailedPullShowsTheErrorAndThenTheBackoff() {
        var podRuntime = new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true);
        var now = FakePodRuntime.NOW;
        podRuntime.failures.put(
                "a",
                new ContainerStartFailure(
                        "ErrImagePull",
                        "no such host",
                        "app:1",
                        new RestartBackoff(Duration.ofSeconds(10), now)));
        assertThat(waitingReason(status(podRuntime))).isEqualTo("ErrImagePull");
        podRuntime.failures.put(
                "a",
                new ContainerStartFailure(
                        "ErrImagePull",
                        "no such host",
                        "app:1",
                        new RestartBackoff(Duration.ofSeconds(10), now.minusSeconds(6))));
        assertThat(waitingReason(status(podRuntime))).isEqualTo("ImagePullBackOff");
    }

    private static String waitingReason(PodStatus status) {
        return status.getContainerStatuses().getFirst().getState().getWaiting().getReason();
    }

    @Test
    void aPodWhoseContainersExitSucceedsOrFails() {
        var done =
                new FakePodRuntime(pod("Never", container("a"))).sandbox(0, true).exited("a", 0, 0);
        assertThat(status(done).getPhase()).isEqualTo("Succeeded");
        assertThat(condition(status(done), "Ready").getReason()).isEqualTo("PodCompleted");
        var failed =
                new FakePodRuntime(pod("Never", container("a"))).sandbox(0, true).exited("a", 0, 1);
        assertThat(status(failed).getPhase()).isEqualTo("Failed");
        assertThat(condition(status(failed), "ContainersReady").getReason()).isEqualTo("PodFailed");
    }

    @Test
    void aRejectedPodHasNoContainerStatuses() {
        var pod = pod("Always", container("a"));
        var rejected = PodStatusGenerator.rejected(pod, "OutOfcpu", "full", FakePodRuntime.NOW);
        pod.setStatus(rejected);
        assertThat(status(new FakePodRuntime(pod))).isEqualTo(rejected);
    }

    @Test
    void aDeletedPodIsNotTerminalBeforeItsContainersExit() {
        var pod = deleted(pod("Always", container("a")), 30);
        assertThat(status(new FakePodRuntime(pod).sandbox(0, true).running("a", 0)).getPhase())
                .isEqualTo("Running");
        assertThat(status(new FakePodRuntime(pod).sandbox(0, false).exited("a", 0, 143)).getPhase())
                .isEqualTo("Failed");
        var unseen = status(new FakePodRuntime(pod));
        assertThat(unseen.getContainerStatuses().getFirst().getState().getTerminated().getReason())
                .isEqualTo("ContainerStatusUnknown");
    }

    @Test
    void containersAfterAFailedInitContainerStayWaitingInAFailedPod() {
        var pod = withInits(pod("Never", container("a")), container("i"), container("j"));
        var failed = status(new FakePodRuntime(pod).sandbox(0, true).exited("i", 0, 1));
        var ended = new PodBuilder(pod).withStatus(failed).build();
        for (var podRuntime :
                List.of(
                        new FakePodRuntime(ended).sandbox(0, false).exited("i", 0, 1),
                        new FakePodRuntime(ended))) {
            var status = status(podRuntime);
            assertThat(status.getPhase()).isEqualTo("Failed");
            assertThat(status.getInitContainerStatuses().getLast().getState().getWaiting())
                    .isNotNull();
            assertThat(status.getContainerStatuses().getFirst().getState().getWaiting())
                    .isNotNull();
        }
    }

    @Test
    void aContainerThatIsLostAfterItsInitContainersCountsAsKilled() {
        var pod = withInits(pod("Always", container("a")), container("i"));
        pod.setStatus(
                status(new FakePodRuntime(pod).sandbox(0, true).exited("i", 0, 0).running("a", 0)));
        var lost = status(new FakePodRuntime(deleted(pod, 30))).getContainerStatuses().getFirst();
        assertThat(lost.getState().getTerminated().getReason()).isEqualTo("ContainerStatusUnknown");
    }

    @Test
    void aTerminalPodKeepsItsStatusWhenTheRuntimeLosesItsContainers() {
        var pod = pod("Never", container("a"));
        var done = status(new FakePodRuntime(pod).sandbox(0, true).exited("a", 0, 0));
        var after = status(new FakePodRuntime(new PodBuilder(pod).withStatus(done).build()));
        assertThat(after.getPhase()).isEqualTo("Succeeded");
        assertThat(after.getContainerStatuses()).isEqualTo(done.getContainerStatuses());
    }

    @Test
    void preservesOtherConditionsAndTransitionTimes() {
        var base =
                new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true).running("a", 0);
        var first = status(base);
        var earlier = "2025-12-31T00:00:00Z";
        condition(first, "Ready").setLastTransitionTime(earlier);
        first.getConditions().add(new PodCondition(null, null, null, 1L, null, "True", "mine"));
        var podRuntime = new FakePodRuntime(new PodBuilder(base.pod).withStatus(first).build());
        podRuntime.sandbox(0, true).running("a", 0);
        var second = status(podRuntime);
        assertThat(condition(second, "Ready").getLastTransitionTime()).isEqualTo(earlier);
        assertThat(condition(second, "mine").getStatus()).isEqualTo("True");
    }

    @Test
    void regeneratingTheStatusChangesNothing() {
        var base =
                new FakePodRuntime(pod("Always", container("a"))).sandbox(0, true).running("a", 0);
        var first = status(base);
        var podRuntime = new FakePodRuntime(new PodBuilder(base.pod).withStatus(first).build());
        podRuntime.sandbox(0, true).running("a", 0);
        assertThat(PodStatusGenerator.differs(first, status(podRuntime))).isFalse();
    }

    @Test
    void theStatusNeverReturnsToAnEarlierCrashWhenABackoffEnds() {
        var podRuntime =
                new FakePodRuntime(pod("Always", container("a")))
                        .sandbox(0, true)
                        .exited("a", 0, 1)
                        .exited("a", 1, 2);
        podRuntime.backOffs.put("a", new RestartBackoff(Duration.ofMinutes(1), FakePodRuntime.NOW));
        podRuntime.pod.setStatus(status(podRuntime)); // shows the exit
        podRuntime.pod.setStatus(status(podRuntime));
        var waiting = podRuntime.pod.getStatus().getContainerStatuses().getFirst();
        assertThat(waiting.getContainerID()).startsWith("containerd://a-1");
        assertThat(waiting.getLastState().getTerminated().getExitCode()).isEqualTo(2);

        podRuntime.backOffs.put("a", new RestartBackoff(Duration.ofSeconds(1), FakePodRuntime.NOW));

        assertThat(status(podRuntime).getContainerStatuses()).containsExactly(waiting);
    }

    @Test
    void aPodIsNotTerminalWhileItsSidecarRuns() {
        var pod = pod("Never", container("a"));
        var sidecar = container("side");
        sidecar.setRestartPolicy("Always");
        pod.getSpec().setInitContainers(List.of(sidecar));
        var podRuntime =
                new FakePodRuntime(pod).sandbox(0, true).running("side", 0).exited("a", 0, 0);
        assertThat(status(podRuntime).getPhase()).isEqualTo("Running");

        PodActionPlanner.plan(podRuntime.view()).steps().forEach(podRuntime::execute);

        assertThat(status(podRuntime).getPhase()).isEqualTo("Succeeded");
        assertThat(PodActionPlanner.plan(podRuntime.view()).steps()).isEmpty();
    }
}
