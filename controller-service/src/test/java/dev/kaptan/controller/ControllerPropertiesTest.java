package dev.kaptan.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

class ControllerPropertiesTest {
    private static ControllerProperties bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("kaptan.controller", ControllerProperties.class);
    }

    @Test
    void hasTheExpectedDefaults() {
        assertThat(bind(Map.of()))
                .isEqualTo(
                        new ControllerProperties(
                                "10.244.0.0/16",
                                null,
                                null,
                                null,
                                null,
                                48,
                                Duration.ofSeconds(50),
                                0.1,
                                0.01,
                                0.55,
                                50,
                                12500,
                                true,
                                Set.of()));
    }

    @Test
    void namesAnInvalidRangeInTheError() {
        assertThatThrownBy(() -> bind(Map.of("kaptan.controller.cluster-cidr", "ten")))
                .hasStackTraceContaining("kaptan.controller.cluster-cidr: 'ten' is not a CIDR");
    }

    @Test
    void namesAMissingFileInTheError() {
        assertThatThrownBy(() ->
                        new ControllerProperties(
                                "10.0.0.0/16",
                                null,
                                null,
                                Path.of("/nowhere/ca.crt"),
                                null,
                                1,
                                Duration.ofSeconds(50),
                                0.1,
                                0.01,
                                0.55,
                                50,
                                1,
                                true,
                                Set.of()))
                .hasMessageContaining("kaptan.controller.root-ca: /nowhere/ca.crt cannot be read");
    }
}
