package dev.kaptan.agent.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

class PodAccessorsTest {

    /** The API accepts all of these; hooks and signals use deadlines in nanoseconds. */
    @ParameterizedTest
    @CsvSource({"-5, 0", "0, 0", "2592000, 2592000", "9223372036854775807, 3155760000"})
    void everyGracePeriodYieldsAValidDeadline(long stated, long seconds) {
        var pod =
                new PodBuilder()
                        .withNewMetadata()
                        .endMetadata()
                        .withNewSpec()
                        .withTerminationGracePeriodSeconds(stated)
                        .endSpec()
                        .build();
        assertThat(PodAccessors.gracePeriod(pod)).isEqualTo(Duration.ofSeconds(seconds));
        assertThat(PodAccessors.gracePeriod(pod).toNanos()).isNotNegative();
    }
}
