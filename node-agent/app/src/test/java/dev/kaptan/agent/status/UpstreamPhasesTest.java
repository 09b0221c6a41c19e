package dev.kaptan.agent.status;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

class UpstreamPhasesTest {

    static Stream<UpstreamCase> phases() {
        return UpstreamTable.rows("kubelet-phase.json", Set.of());
    }

    @ParameterizedTest
    @MethodSource
    void phases(UpstreamCase row) {
        var pod = row.pod();
        var inits = PodContainer.inits(pod);
        var mains = PodContainer.mains(pod);
        var actual =
                row.input().get("terminal").equals(true)
                        ? PodPhase.ended(statuses(row, mains))
                        : PodPhase.live(inits, statuses(row, inits), mains, statuses(row, mains));
        assertThat(actual).isEqualTo(row.answer());
    }

    @SuppressWarnings("unchecked") // the table's form
    private static List<ContainerStatus> statuses(UpstreamCase row, List<PodContainer> containers) {
        var states = (Map<String, Map<String, Object>>) row.input().get("statuses");
        return containers.stream()
                .map(c -> status(c, states.getOrDefault(c.name(), Map.of("state", "waiting"))))
                .toList();
    }

    private static ContainerStatus status(PodContainer container, Map<String, Object> state) {
        var status =
                new ContainerStatusBuilder()
                        .withName(container.name())
                        .withNewState()
                        .endState()
                        .withNewLastState()
                        .endLastState();
        switch ((String) state.get("state")) {
            case "running" ->
                    status.withContainerID("x")
                            .editState()
                            .withNewRunning()
                            .endRunning()
                            .endState();
            case "terminated" ->
                    status.withContainerID("x")
                            .editState()
                            .withNewTerminated()
                            .withExitCode((Integer) state.get("code"))
                            .endTerminated()
                            .endState();
            default -> status.editState().withNewWaiting().endWaiting().endState();
        }
        if (state.get("last") instanceof Integer code) {
            status.withContainerID("x")
                    .editLastState()
                    .withNewTerminated()
                    .withExitCode(code)
                    .endTerminated()
                    .endLastState();
        }
        return status.build();
    }
}
