package dev.kaptan.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;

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
    void phases(UpstreamCase upstreamCase) {
        var pod = upstreamCase.pod();
        var inits = PodContainer.initContainers(pod);
        var mains = PodContainer.mainContainers(pod);
        var actual =
                upstreamCase.input().get("terminal").equals(true)
                        ? PodPhaseCalculator.terminalPhase(statuses(upstreamCase, mains))
                        : PodPhaseCalculator.activePhase(
                                inits,
                                statuses(upstreamCase, inits),
                                mains,
                                statuses(upstreamCase, mains));
        assertThat(actual).isEqualTo(upstreamCase.expected());
    }

    @SuppressWarnings("unchecked") // the table's form
    private static List<ContainerStatus> statuses(
            UpstreamCase upstreamCase, List<PodContainer> containers) {
        var states = (Map<String, Map<String, Object>>) upstreamCase.input().get("statuses");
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
