package dev.kaptan.agent.plan;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;
import static dev.kaptan.agent.testing.TestPods.sidecar;
import static dev.kaptan.agent.testing.TestPods.withInits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.status.PodStatusGenerator;
import dev.kaptan.agent.status.PodStatusInput;
import dev.kaptan.agent.testing.FakePodRuntime;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** Tests Pods whose containers are removed behind the agent's back. */
class LostContainersTest {

    private FakePodRuntime runtime;

    private void start(Pod pod) {
        runtime = new FakePodRuntime(pod);
        settle();
    }

    /** Syncs as a worker does, until neither the runtime nor the status changes. */
    private void settle() {
        for (int i = 0; i < 10; i++) {
            var view = runtime.view();
            var plan = PodActionPlanner.plan(view);
            var before = runtime.pod.getStatus();
            runtime.pod.setStatus(
                    PodStatusGenerator.of(
                            new PodStatusInput(
                                    view, plan, Map.of(), List.of("192.0.2.1"), "containerd")));
            plan.steps().forEach(runtime::execute);
            if (plan.steps().isEmpty() && runtime.pod.getStatus().equals(before)) {
                return;
            }
        }
        throw new AssertionError("the Pod does not settle");
    }

    private void exit(String name, int code) {
        runtime.exitWith(name, code);
        settle();
    }

    private void loseContainers(boolean withSandbox) {
        runtime.containers.clear();
        runtime.sandboxes.removeIf(_ -> withSandbox);
        runtime.started.clear();
        settle();
    }

    private ContainerStatus status(String name) {
        return PodAccessors.status(runtime.pod, name).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"Always, true", "Always, false", "OnFailure, true", "OnFailure, false"})
    void aRunningContainerRestartsAndThatIsCounted(String policy, boolean withSandbox) {
        start(pod(policy, container("a")));
        exit("a", 1);

        loseContainers(withSandbox);

        assertThat(runtime.started).containsExactly("a");
        assertThat(status("a").getRestartCount()).isEqualTo(2);
        assertThat(status("a").getState().getRunning()).isNotNull();
        assertThat(status("a").getLastState().getTerminated())
                .extracting("exitCode", "reason")
                .containsExactly(137, "ContainerStatusUnknown");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aPodThatNeverRestartsFails(boolean withSandbox) {
        start(withInits(pod("Never", container("a")), sidecar("s")));

        loseContainers(withSandbox);

        assertThat(runtime.started).doesNotContain("a");
        assertThat(runtime.view().observed().runsAnything()).isFalse();
        assertThat(runtime.pod.getStatus().getPhase()).isEqualTo("Failed");
        assertThat(status("a").getRestartCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void soDoesOneWhoseInitContainerWasRunning(boolean withSandbox) {
        start(withInits(pod("Never", container("a")), container("i")));

        loseContainers(withSandbox);

        assertThat(runtime.started).isEmpty();
        assertThat(runtime.pod.getStatus().getPhase()).isEqualTo("Failed");
    }

    @Test
    void aNewSandboxRunsTheInitContainersButNoContainerThatHasCompleted() {
        start(withInits(pod("OnFailure", container("done"), container("a")), container("i")));
        exit("i", 0);
        exit("done", 0);
        var completed = status("done").getState();

        loseContainers(true);
        exit("i", 0);

        assertThat(runtime.started).containsExactly("i", "a");
        assertThat(status("done").getState()).isEqualTo(completed);
        exit("a", 0);
        assertThat(runtime.pod.getStatus().getPhase()).isEqualTo("Succeeded");
    }

    /** As with {@code docker container prune}. */
    @Test
    void removingExitedContainersChangesNoStatus() {
        start(withInits(pod("OnFailure", container("done"), container("a")), container("i")));
        exit("i", 0);
        exit("done", 0);
        exit("a", 1);
        var before = runtime.pod.getStatus();
        runtime.started.clear();

        runtime.containers.removeIf(each -> !ObservedPod.isRunning(each));
        settle();

        assertThat(runtime.started).isEmpty();
        assertThat(runtime.pod.getStatus()).isEqualTo(before);
    }
}
