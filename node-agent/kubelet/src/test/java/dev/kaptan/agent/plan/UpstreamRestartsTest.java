package dev.kaptan.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

class UpstreamRestartsTest {

    static Stream<UpstreamCase> restarts() {
        return UpstreamTable.rows("kubelet-restart.json", Set.of())
                .filter(upstreamCase ->
                        !upstreamCase.title().startsWith("ephemeral container")) // not supported
                .filter(upstreamCase ->
                        !upstreamCase
                                .title()
                                .contains("unknown state")); // none of our runtimes has this state
    }

    @ParameterizedTest
    @MethodSource
    void restarts(UpstreamCase upstreamCase) {
        var podRuntime = world(upstreamCase);
        var steps = PodActionPlanner.plan(podRuntime.view()).steps();
        var started =
                steps.stream()
                        .filter(PodAction.StartContainer.class::isInstance)
                        .map(podAction -> ((PodAction.StartContainer) podAction).container())
                        .toList();
        assertThat(started).isEqualTo(upstreamCase.expectedMap().get("start"));
        assertThat(steps.stream().anyMatch(PodAction.CreateSandbox.class::isInstance))
                .isEqualTo(upstreamCase.expectedMap().containsKey("createSandbox"));
        if (upstreamCase.expectedMap().containsKey("killPod")) {
            steps.stream()
                    .filter(podAction -> !(podAction instanceof PodAction.StartContainer))
                    .forEach(podRuntime::execute);
            assertThat(podRuntime.view().observed().running()).isEmpty();
        } else {
            assertThat(upstreamCase.expectedMap()).containsEntry("kill", killed(steps));
        }
    }

    private static Map<String, String> killed(List<PodAction> steps) {
        var messages = new HashMap<String, String>();
        for (var podAction : steps) {
            if (podAction instanceof PodAction.KillContainers(var targets)) {
                targets.forEach(t -> messages.put(t.container().name(), t.message()));
            }
        }
        return messages;
    }

    @SuppressWarnings("unchecked") // the table's form
    private static FakePodRuntime world(UpstreamCase upstreamCase) {
        var states = (Map<String, Map<String, Object>>) upstreamCase.input().get("statuses");
        var podRuntime = new FakePodRuntime(pod(upstreamCase, states));
        if (!upstreamCase.input().get("sandbox").equals("none")) {
            podRuntime.sandbox(0, upstreamCase.input().get("sandbox").equals("ready"));
        }
        states.forEach((name, state) -> {
            switch ((String) state.get("state")) {
                case "running" -> podRuntime.running(name, 0);
                case "created" -> podRuntime.created(name, 0);
                default -> podRuntime.exited(name, 0, (Integer) state.get("code"));
            }
            var id = podRuntime.containers.getLast().id();
            if ("liveness".equals(state.get("probe"))) {
                podRuntime.health.put(
                        id, ProbeResults.UNPROBED.withLiveness(ProbeResults.ProbeResult.FAILURE));
            }
            if ("startup".equals(state.get("probe"))) {
                podRuntime.health.put(
                        id, ProbeResults.UNPROBED.withStartup(ProbeResults.ProbeResult.FAILURE));
            }
        });
        podRuntime.pod.getSpec().getContainers().stream()
                .filter(c -> states.getOrDefault(c.getName(), Map.of()).containsKey("changed"))
                .forEach(c -> c.setImage("busybox:2"));
        return podRuntime;
    }

    private static Pod pod(UpstreamCase upstreamCase, Map<String, Map<String, Object>> states) {
        var pod =
                TestPods.withInits(
                        TestPods.pod(
                                (String) upstreamCase.input().get("restartPolicy"),
                                containers(upstreamCase, "containers")),
                        containers(upstreamCase, "initContainers"));
        for (var container : pod.getSpec().getContainers()) {
            var probe = states.getOrDefault(container.getName(), Map.of()).get("probe");
            if ("liveness".equals(probe)) {
                container.setLivenessProbe(new ProbeBuilder().build());
            } else if ("startup".equals(probe)) {
                container.setStartupProbe(new ProbeBuilder().build());
            }
        }
        return pod;
    }

    @SuppressWarnings("unchecked") // names
    private static Container[] containers(UpstreamCase upstreamCase, String field) {
        return ((List<String>) upstreamCase.input().get(field))
                .stream().map(TestPods::container).toArray(Container[]::new);
    }

    @Test
    void backOffs() {
        RestartBackoff backOff = null;
        for (var cells : UpstreamTable.cells("crash-backoff.tsv").toList()) {
            var wait = Duration.parse("PT" + cells[2]);
            if (cells[0].equals("backoff")) {
                backOff = RestartBackoff.next(backOff, FakePodRuntime.NOW, FakePodRuntime.NOW);
                assertThat(backOff.delay()).as(cells[1]).isEqualTo(wait);
            } else {
                var later = FakePodRuntime.NOW.plusSeconds(Long.parseLong(cells[1]));
                assertThat(RestartBackoff.next(backOff, later, later).delay())
                        .as(cells[1])
                        .isEqualTo(wait);
            }
        }
    }
}
