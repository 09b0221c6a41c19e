package dev.kaptan.exploration.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.Map;

class PodEnvironmentTest {
    @ParameterizedTest
    @CsvSource({
        "/etc/operator/config.yaml, /host/1/config.yaml",
        "--config=/etc/operator/config.yaml, --config=/host/1/config.yaml",
        "--cert-dir=/etc/operator/tls, --cert-dir=/host/2",
        "/etc/operators, /etc/operators",
        "--image=example/etc/operator, --image=example/etc/operator"
    })
    void aPathInAVolumeLeadsToItsCopy(String text, String translated) {
        assertThat(
                        PodEnvironment.onThisHost(
                                text,
                                Map.of(
                                        "/etc/operator",
                                        Path.of("/host/1"),
                                        "/etc/operator/tls",
                                        Path.of("/host/2"))))
                .isEqualTo(translated);
    }
}
