package dev.kaptan.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.Pods;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.Row;
import dev.kaptan.agent.testing.World;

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

    static Stream<Row> restarts() {
        return UpstreamTable.rows("kubelet-restart.json", Set.of())
                .filter(row -> !row.title().startsWith("ephemeral container")) // not supported
                .filter(row -> !row.title().contains("unknown state")); // no runtime of ours has it
    }

    @ParameterizedTest
    @MethodSource
    void restarts(Row row) {
        var world = world(row);
        var steps = PodPlanner.plan(world.view()).steps();
        var started =
                steps.stream()
                        .filter(Step.Start.class::isInstance)
                        .map(step -> ((Step.Start) step).container())
                        .toList();
        assertThat(started).isEqualTo(row.answers().get("start"));
        assertThat(steps.stream().anyMatch(Step.CreateSandbox.class::isInstance))
                .isEqualTo(row.answers().containsKey("createSandbox"));
        if (row.answers().containsKey("killPod")) {
            steps.stream().filter(step -> !(step instanceof Step.Start)).forEach(world::carryOut);
            assertThat(world.view().observed().running()).isEmpty();
        } else {
            assertThat(row.answers()).containsEntry("kill", killed(steps));
        }
    }

    private static Map<String, String> killed(List<Step> steps) {
        var messages = new HashMap<String, String>();
        for (var step : steps) {
            if (step instanceof Step.Kill(var targets)) {
                targets.forEach(t -> messages.put(t.container().name(), t.message()));
            }
        }
        return messages;
    }

    @SuppressWarnings("unchecked") // the table's form
    private static World world(Row row) {
        var states = (Map<String, Map<String, Object>>) row.input().get("statuses");
        var world = new World(pod(row, states));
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
                world.health.put(id, Health.UNPROBED.withLiveness(Health.Verdict.FAILURE));
            }
            if ("startup".equals(state.get("probe"))) {
                world.health.put(id, Health.UNPROBED.withStartup(Health.Verdict.FAILURE));
            }
        });
        world.pod.getSpec().getContainers().stream()
                .filter(c -> states.getOrDefault(c.getName(), Map.of()).containsKey("changed"))
                .forEach(c -> c.setImage("busybox:2"));
        return world;
    }

    private static Pod pod(Row row, Map<String, Map<String, Object>> states) {
        var pod =
                Pods.withInits(
                        Pods.pod(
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
    private static Container[] containers(Row row, String field) {
        return ((List<String>) row.input().get(field))
                .stream().map(Pods::container).toArray(Container[]::new);
    }

    @Test
    void backOffs() {
        BackOff backOff = null;
        for (var cells : UpstreamTable.cells("crash-backoff.tsv").toList()) {
            var wait = Duration.parse("PT" + cells[2]);
            if (cells[0].equals("backoff")) {
                backOff = BackOff.raise(backOff, World.NOW, World.NOW);
                assertThat(backOff.delay()).as(cells[1]).isEqualTo(wait);
            } else {
                var later = World.NOW.plusSeconds(Long.parseLong(cells[1]));
                assertThat(BackOff.raise(backOff, later, later).delay())
                        .as(cells[1])
                        .isEqualTo(wait);
            }
        }
    }
}
