package dev.kaptan.agent.plan;

import dev.kaptan.agent.status.PodStatusGenerator;
import dev.kaptan.agent.status.PodStatusInput;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What becomes of containers that have restart policies and rules of their own (KEP-5307). */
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

    private static List<PodAction> steps(FakePodRuntime world) {
        return PodActionPlanner.plan(world.view()).steps();
    }

    private static PodStatus status(FakePodRuntime world) {
        var view = world.view();
        var held = PodActionPlanner.plan(view).held();
        return PodStatusGenerator.of(new PodStatusInput(view, held, Map.of(), "10.0.0.1"));
    }

    @Test
    void aContainersOwnPolicyCountsBeforeThePods() {
        var pod = TestPods.pod("Never", container("a", "Always"), container("b", "OnFailure"));
        var world = new FakePodRuntime(pod).sandbox(0, true).exited("a", 0, 0).exited("b", 0, 0);
        assertThat(steps(world)).contains(new PodAction.StartContainer("a", 1)).hasSize(2);
        assertThat(status(world).getPhase()).isEqualTo("Running");
    }

    @Test
    void theFirstRuleThatFitsCountsBeforeThePolicy() {
        var retried = with(container("a", "Never"), "Restart", "In", 42);
        var once = new FakePodRuntime(TestPods.pod("Always", retried)).sandbox(0, true);
        assertThat(steps(once.exited("a", 0, 42))).contains(new PodAction.StartContainer("a", 1));
        assertThat(status(once).getPhase()).isEqualTo("Running");
        var other = new FakePodRuntime(TestPods.pod("Always", retried)).sandbox(0, true).exited("a", 0, 1);
        assertThat(steps(other)).containsExactly(new PodAction.StopSandbox("s0"));
        assertThat(status(other).getPhase()).isEqualTo("Failed");
        var unless = with(container("a", "Never"), "Restart", "NotIn", 3);
        var ended = new FakePodRuntime(TestPods.pod("Always", unless)).sandbox(0, true).exited("a", 0, 3);
        assertThat(steps(ended)).containsExactly(new PodAction.StopSandbox("s0"));
    }

    @Test
    void aFailedInitContainerIsTriedAgainByItsRule() {
        var init = with(container("i", "Never"), "Restart", "In", 7);
        var pod = TestPods.withInits(TestPods.pod("Never", TestPods.container("a")), init);
        var world = new FakePodRuntime(pod).sandbox(0, true).exited("i", 0, 7);
        assertThat(steps(world)).contains(new PodAction.StartContainer("i", 1));
        assertThat(status(world).getPhase()).isEqualTo("Pending");
    }

    private static FakePodRuntime gang() {
        var watcher = with(container("watcher", "Never"), "RestartAllContainers", "In", 88);
        var pod =
                TestPods.withInits(
                        TestPods.pod("Never", TestPods.container("worker"), watcher), TestPods.container("i"));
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
    void oneContainerCanHaveAllOthersBeginAnewInTheSameSandbox() {
        var world = gang();
        var status = status(world);
        assertThat(status.getPhase()).isEqualTo("Running");
        assertThat(condition(status)).isEqualTo("True RestartAllContainersStarted");
        var kill = (PodAction.KillContainers) steps(world).getFirst();
        assertThat(kill.targets())
                .singleElement()
                .satisfies(target -> assertThat(target.container().name()).isEqualTo("worker"))
                .satisfies(target -> assertThat(target.grace()).isZero());
        steps(world).forEach(world::carryOut);

        var between = status(world);
        assertThat(between.getPhase()).isEqualTo("Running");
        assertThat(between.getContainerStatuses())
                .allSatisfy(each -> {
                    assertThat(each.getState().getWaiting().getReason())
                            .isEqualTo("RestartingAllContainers");
                    assertThat(each.getLastState().getTerminated()).isNotNull();
                });
        assertThat(steps(world)).endsWith(new PodAction.StartContainer("i", 1, 1));
        steps(world).forEach(world::carryOut);
        assertThat(condition(status(world))).startsWith("False");
        assertThat(status(world).getPhase())
                .as("while it is initialized again")
                .isEqualTo("Running");
        assertThat(steps(world)).isEmpty();

        world.ends("i", 0);
        assertThat(steps(world))
                .endsWith(new PodAction.StartContainer("worker", 1, 1), new PodAction.StartContainer("watcher", 1, 1));
        steps(world).forEach(world::carryOut);
        assertThat(status(world).getContainerStatuses())
                .allSatisfy(each -> assertThat(each.getRestartCount()).isEqualTo(1))
                .allSatisfy(each -> assertThat(each.getState().getRunning()).isNotNull());
        assertThat(steps(world)).isEmpty();
        world.ends("watcher", 88);
        assertThat(steps(world).getFirst()).isInstanceOf(PodAction.KillContainers.class);
    }

    @Test
    void aPodWhoseInitContainerFailsInALaterRoundFails() {
        var world = gang();
        steps(world).forEach(world::carryOut);
        steps(world).forEach(world::carryOut);
        world.ends("i", 1);
        assertThat(steps(world)).containsExactly(new PodAction.StopSandbox("s0"));
        assertThat(status(world).getPhase()).isEqualTo("Failed");
    }

    @Test
    void aContainerThatRestartsAllAgainAndAgainWaits() {
        var world = gang();
        steps(world).forEach(world::carryOut);
        world.backOffs.put(
                "watcher", new RestartBackoff(Duration.ofMinutes(1), FakePodRuntime.NOW.minusSeconds(40)));
        var plan = PodActionPlanner.plan(world.view());
        assertThat(plan.steps()).noneMatch(PodAction.StartContainer.class::isInstance);
        assertThat(plan.again()).isEqualTo(FakePodRuntime.NOW.plusSeconds(30));
    }

    @Test
    void aDeletedPodTellsHowItsContainersEnded() {
        var world = gang();
        var deleted = new FakePodRuntime(TestPods.deleted(world.pod, 30));
        deleted.sandbox(0, true).exited("worker", 0, 0).exited("watcher", 0, 88);
        assertThat(status(deleted).getContainerStatuses())
                .allSatisfy(each -> assertThat(each.getState().getTerminated()).isNotNull());
    }
}
