package dev.kaptan.robustness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

@Tag("integration")
class EngineUnderTestTest {

    private static MemberLaunchSpec launch(int databasePort) {
        return new MemberLaunchSpec("m1", Path.of("m1"), 1, 2, List.of(), false, databasePort);
    }

    @Test
    void passesUserDatabaseSettingsThroughUnchanged() {
        var engine =
                EngineUnderTest.KaptanEngine.onPostgresql(
                        "jars", "jdbc:postgresql://PORT/a", "b", "PORT");

        assertThat(engine.command(launch(0)))
                .contains(
                        "--kaptan.state.postgresql.url=jdbc:postgresql://PORT/a",
                        "--kaptan.state.postgresql.password=PORT");
    }

    @Test
    void connectsToTheRunsDatabaseOnTheLaunchPort() {
        assertThat(EngineUnderTest.KaptanEngine.onDatabase("jars").command(launch(5)))
                .contains("--kaptan.state.postgresql.url=" + PostgresContainer.url(5));
    }
}
