package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.core.DockerClientConfig;

import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.ContainerState.Exited;

import org.junit.jupiter.api.Test;

import java.time.Instant;

class DockerContainerStateConverterTest {

    private static final Instant T1 = Instant.parse("2026-01-01T00:00:01.5Z");
    private static final Instant T2 = Instant.parse("2026-01-01T00:00:02Z");

    @Test
    void readsTheLifecycleState() throws JsonProcessingException {
        assertThat(state("created", "", 0, false, null, null))
                .isEqualTo(new ContainerState.Created());
        assertThat(state("running", "", 0, false, T1, null))
                .isEqualTo(new ContainerState.Running(T1));
        assertThat(state("exited", "", 3, false, T1, T2))
                .isEqualTo(new Exited(T1, T2, 3, ExitCause.EXITED, ""));
        assertThat(state("exited", "", 137, true, T1, T2))
                .isEqualTo(new Exited(T1, T2, 137, ExitCause.OUT_OF_MEMORY, ""));
    }

    @Test
    void distinguishesAFailedStartFromNotYetStarted() throws JsonProcessingException {
        assertThat(state("created", "no such program", 127, false, null, null))
                .isEqualTo(
                        new Exited(
                                Instant.EPOCH,
                                Instant.EPOCH,
                                128,
                                ExitCause.START_FAILED,
                                "no such program"));
    }

    @Test
    void neverReportsAnExitBeforeTheStart() throws JsonProcessingException {
        assertThat(state("exited", "", 0, false, T2, T1))
                .isEqualTo(new Exited(T1, T1, 0, ExitCause.EXITED, ""));
    }

    private static ContainerState state(
            String status, String error, int code, boolean oom, Instant started, Instant finished)
            throws JsonProcessingException {
        String json =
                """
                {"Created": "1970-01-01T00:00:00Z", "State": {"Status": "%s", "Error": "%s",
                 "ExitCode": %d, "OOMKilled": %b, "StartedAt": "%s", "FinishedAt": "%s"}}\
                """
                        .formatted(status, error, code, oom, time(started), time(finished));
        return DockerContainerStateConverter.of(
                DockerClientConfig.getDefaultObjectMapper()
                        .readValue(json, InspectContainerResponse.class));
    }

    private static String time(Instant instant) {
        return instant == null ? "0001-01-01T00:00:00Z" : instant.toString();
    }
}
