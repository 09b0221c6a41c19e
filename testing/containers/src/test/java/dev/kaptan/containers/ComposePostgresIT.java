package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;

/** The Compose cluster on PostgreSQL. */
@Tag("nightly")
@ExtendWith(DesktopExtension.class)
class ComposePostgresIT {

    @Test
    void aStartWithoutTheVariantsFileIsRefusedAndLosesNothing(SimulatedDesktop desktop)
            throws IOException {
        desktop.provide("postgres", "postgres:16");
        var variables = new HashMap<>(ComposeCluster.SHORT_BUILD);
        variables.put("COMPOSE_FILE", "docker-compose.yml:cli/compose/postgres.yml");
        try (var cluster = new ComposeCluster(desktop, variables)) {
            cluster.up();
            cluster.kubectl("create", "configmap", "kept").orThrow();
            cluster.compose("down");

            cluster.compose("--file=docker-compose.yml", "up", "-d", "gateway");
            Polling.await("the refusal", Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() ->
                            assertThat(cluster.compose("logs", "gateway"))
                                    .contains("is empty", "https://state:2379#postgresql"));
            cluster.compose("down");

            cluster.compose("up", "-d", "--wait");
            assertThat(cluster.kubectl("get", "configmaps").orThrow()).contains("kept");
        }
    }
}
