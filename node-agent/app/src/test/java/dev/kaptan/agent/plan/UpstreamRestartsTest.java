package dev.kaptan.agent.plan;

import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;
import static org.assertj.core.api.Assertions.assertThat;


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
                .filter(row -> !row.title().startsWith("ephemeral container")) // not supported
                .filter(row -> !row.title().contains("unknown state")); // no runtime of ours has it
    }

    @ParameterizedTest
    @MethodSource
    void restarts(UpstreamCase row) {
        var world = world(row);
        var steps = PodActionPlanner.plan(world.view()).steps();
        var started =
                steps.stream()
                        .filter(PodAction.StartContainer.class::isInstance)
                        .map(step -> ((PodAction.StartContainer) step).container())
                        .toList();
        assertThat(started).isEqualTo(row.answers().get("start"));
        assertThat(steps.stream().anyMatch(PodAction.CreateSandbox.class::isInstance))
                .isEqualTo(row.answers().containsKey("createSandbox"));
        if (row.answers().containsKey("killPod")) {
            steps.stream().filter(step -> !(step instanceof PodAction.StartContainer)).forEach(world::carryOut);
            assertThat(world.view().observed().running()).isEmpty();
        } else {
            assertThat(row.answers()).containsEntry("kill", killed(steps));
        }
    }

    private static Map<String, String> killed(List<PodAction> steps) {
        var messages = new HashMap<String, String>();
        for (var step : steps) {
            if (step instanceof PodAction.KillContainers(var targets)) {
                targets.forEach(t -> messages.put(t.container().name(), t.message()));
            }
        }
        return messages;
    }

    @SuppressWarnings("unchecked") // the table's form
    private static FakePodRuntime world(UpstreamCase row) {
        var states = (Map<String, Map<String, Object>>) row.input().get("statuses");
        var world = new FakePodRuntime(pod(row, states));
        if (!row.input().get("sandbox").equals("none")) {
            world.sandbox(0, row.input().get("sandbox").equals("ready"));
        }
        states.forEach((name, state) -> {
            switch ((String) state.get("state")) {
                case "running" -> world.running(name, 0);
                case "created" -> world.created(name, 0);
                default -> world.exited(name, 0, (Integer) state.get("code"));
            }
            var id = world.containers.getLast().id();
            if ("liveness".equals(state.get("probe"))) {
                world.health.put(id, ProbeResults.UNPROBED.withLiveness(ProbeResults.ProbeResult.FAILURE));
            }
            if ("startup".equals(state.get("probe"))) {
                world.health.put(id, ProbeResults.UNPROBED.withStartup(ProbeResults.ProbeResult.FAILURE));
            }
        });
        world.pod.getSpec().getContainers().stream()
                .filter(c -> states.getOrDefault(c.getName(), Map.of()).containsKey("changed"))
                .forEach(c -> c.setImage("busybox:2"));
        return world;
    }

    private static Pod pod(UpstreamCase row, Map<String, Map<String, Object>> states) {
        var pod =
                TestPods.withInits(
                        TestPods.pod(
                                (String) row.input().get("restartPolicy"),
                                containers(row, "containers")),
                        containers(row, "initContainers"));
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
    private static Container[] containers(UpstreamCase row, String field) {
        return ((List<String>) row.input().get(field))
                .stream().map(TestPods::container).toArray(Container[]::new);
    }

    @Test
    void backOffs() {
        RestartBackoff backOff = null;
        for (var cells : UpstreamTable.cells("crash-backoff.tsv").toList()) {
            var wait = Duration.parse("PT" + cells[2]);
            if (cells[0].equals("backoff")) {
                backOff = RestartBackoff.raise(backOff, FakePodRuntime.NOW, FakePodRuntime.NOW);
                assertThat(backOff.delay()).as(cells[1]).isEqualTo(wait);
            } else {
                var later = FakePodRuntime.NOW.plusSeconds(Long.parseLong(cells[1]));
                assertThat(RestartBackoff.raise(backOff, later, later).delay())
                        .as(cells[1])
                        .isEqualTo(wait);
            }
        }
    }
}
