package dev.kaptan.agent.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;

class PodWorkerStateTest {

    @ParameterizedTest
    @CsvSource({
        "CreateContainerConfigError,10",
        "ErrImageNeverPull,10",
        "NetworkPolicyNotEnforced,10",
        "ErrImagePull,80"
    })
    void backsOffOnlyFromPulls(String reason, int seconds) {
        var state = new PodWorkerState();

        for (int i = 0; i < 4; i++) {
            state.recordStartFailure(
                    "app", new ContainerStartException(reason, "why"), Instant.EPOCH);
        }

        assertThat(state.failures().get("app").retryAt())
                .isEqualTo(Instant.EPOCH.plusSeconds(seconds));
    }
}
