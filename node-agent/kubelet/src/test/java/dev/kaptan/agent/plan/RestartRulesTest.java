package dev.kaptan.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.status.PodStatusGenerator;
import dev.kaptan.agent.status.PodStatusInput;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Tests containers with their own restart policies and rules (KEP-5307). */
class RestartRulesTest {

    private static Container container(String name, String policy) {
        return new ContainerBuilder(TestPods.container(name)).withRestartPolicy(policy).build();
    }

    private static Container with(Container container, String action, String operator, int code) {
        return new ContainerBuilder(container)
                .addNewRestartPolicyRule()
                .withAction(action)
                .withNewExitCodes()
                .withOperator(operator)
                .withValues(code)
                .endExitCodes()
                .endRestartPolicyRule()
                .build();
    }

    private static List<PodAction> steps(FakePodRuntime podRuntime) {
        return PodActionPlanner.plan(podRuntime.view()).steps();
    }

    private static PodStatus status(FakePodRuntime podRuntime) {
        var view = podRuntime.view();

        return PodStatusGenerator.of(
                new PodStatusInput(
                        view,
                        PodActionPlanner.plan(view),
                        Map.of(),
                        List.of("10.0.0.1"),
                        "docker"));
    }

    @Test
    void containerPolicyOverridesThePodPolicy() {
        var pod = TestPods.pod("Never", container("a", "Always"), container("b", "OnFailure"));
        var podRuntime =
                new FakePodRuntime(pod).sandbox(0, true).exited("a", 0, 0).exited("b", 0, 0);
        assertThat(steps(podRuntime)).contains(new PodAction.StartContainer("a", 1, 0)).hasSize(2);
        assertThat(status(podRuntime).getPhase()).isEqualTo("Running");
    }

    @Test
    void firstMatchingRuleOverridesThePolicy() {
        var retried = with(container("a", "Never"), "Restart", "In", 42);
        var once = new FakePodRuntime(TestPods.pod("Always", retried)).sandbox(0, true);
        assertThat(steps(once.exited("a", 0, 42)))
                .contains(new PodAction.StartContainer("a", 1, 0));
        assertThat(status(once).getPhase()).isEqualTo("Running");
        var other =
                new FakePodRuntime(TestPods.pod("Always", retried))
                        .sandbox(0, true)
                        .exited("a", 0, 1);
        assertThat(steps(other)).containsExactly(new PodAction.StopSandbox("s0"));
        assertThat(status(other).getPhase()).isEqualTo("Failed");
        var unless = with(container("a", "Never"), "Restart", "NotIn", 3);
        var ended =
                new FakePodRuntime(TestPods.pod("Always", unless))
                        .sandbox(0, true)
                        .exited("a", 0, 3);
        assertThat(steps(ended)).containsExactly(new PodAction.StopSandbox("s0"));
    }

    @Test
    void aFailedInitContainerIsRestartedByItsRule() {
        var init = with(container("i", "Never"), "Restart", "In", 7);
        var pod = TestPods.withInits(TestPods.pod("Never", TestPods.container("a")), init);
        var podRuntime = new FakePodRuntime(pod).sandbox(0, true).exited("i", 0, 7);
        assertThat(steps(podRuntime)).contains(new PodAction.StartContainer("i", 1, 0));
        assertThat(status(podRuntime).getPhase()).isEqualTo("Pending");
    }

    private static FakePodRuntime gang() {
        var watcher = with(container("watcher", "Never"), "RestartAllContainers", "In", 88);
        var pod =
                TestPods.withInits(
                        TestPods.pod("Never", TestPods.container("worker"), watcher),
                        TestPods.container("i"));
        return new FakePodRuntime(pod)
                .sandbox(0, true)
                .exited("i", 0, 0)
                .running("worker", 0)
                .exited("watcher", 0, 88);
    }

    private static String condition(PodStatus status) {
        return status.getConditions().stream()
                .filter(each -> each.getType().equals("AllContainersRestarting"))
                .map(each -> each.getStatus() + " " + each.getReason())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void oneContainerCanRestartAllOthersInTheSameSandbox() {
        var podRuntime = gang();
        var status = status(podRuntime);
        assertThat(status.getPhase()).isEqualTo("Running");
        assertThat(condition(status)).isEqualTo("True RestartAllContainersStarted");
        var kill = (PodAction.KillContainers) steps(podRuntime).getFirst();
        assertThat(kill.targets())
                .singleElement()
                .satisfies(target -> assertThat(target.container().name()).isEqualTo("worker"))
                .satisfies(target -> assertThat(target.grace()).isZero());
        steps(podRuntime).forEach(podRuntime::execute);

        var between = status(podRuntime);
        assertThat(between.getPhase()).isEqualTo("Running");
        assertThat(between.getContainerStatuses())
                .allSatisfy(each -> {
                    assertThat(each.getState().getWaiting().getReason())
                            .isEqualTo("RestartingAllContainers");
                    assertThat(each.getLastState().getTerminated()).isNotNull();
                });
        assertThat(steps(podRuntime)).endsWith(new PodAction.StartContainer("i", 1, 1));
        steps(podRuntime).forEach(podRuntime::execute);
        assertThat(condition(status(podRuntime))).startsWith("False");
        assertThat(status(podRuntime).getPhase())
                .as("while it is initialized again")
                .isEqualTo("Running");
        assertThat(steps(podRuntime)).isEmpty();

        podRuntime.exitWith("i", 0);
        assertThat(steps(podRuntime))
                .endsWith(
                        new PodAction.StartContainer("worker", 1, 1),
                        new PodAction.StartContainer("watcher", 1, 1));
        steps(podRuntime).forEach(podRuntime::execute);
        assertThat(status(podRuntime).getContainerStatuses())
                .allSatisfy(each -> assertThat(each.getRestartCount()).isEqualTo(1))
                .allSatisfy(each -> assertThat(each.getState().getRunning()).isNotNull());
        assertThat(steps(podRuntime)).isEmpty();
        podRuntime.exitWith("watcher", 88);
        assertThat(steps(podRuntime).getFirst()).isInstanceOf(PodAction.KillContainers.class);
    }

    @Test
    void aPodWhoseInitContainerFailsInALaterRoundFails() {
        var podRuntime = gang();
        steps(podRuntime).forEach(podRuntime::execute);
        steps(podRuntime).forEach(podRuntime::execute);
        podRuntime.exitWith("i", 1);
        assertThat(steps(podRuntime)).containsExactly(new PodAction.StopSandbox("s0"));
        assertThat(status(podRuntime).getPhase()).isEqualTo("Failed");
    }

    @Test
    void repeatedRestartsOfAllContainersBackOff() {
        var podRuntime = gang();
        steps(podRuntime).forEach(podRuntime::execute);
        podRuntime.backOffs.put(
                "watcher",
                new RestartBackoff(Duration.ofMinutes(1), FakePodRuntime.NOW.minusSeconds(40)));
        var plan = PodActionPlanner.plan(podRuntime.view());
        assertThat(plan.steps()).noneMatch(PodAction.StartContainer.class::isInstance);
        assertThat(plan.nextSync()).isEqualTo(FakePodRuntime.NOW.plusSeconds(30));
    }

    @Test
    void aDeletedPodReportsHowItsContainersExited() {
        var podRuntime = gang();
        var deleted = new FakePodRuntime(TestPods.deleted(podRuntime.pod, 30));
        deleted.sandbox(0, true).exited("worker", 0, 0).exited("watcher", 0, 88);
        assertThat(status(deleted).getContainerStatuses())
                .allSatisfy(each -> assertThat(each.getState().getTerminated()).isNotNull());
    }
}
