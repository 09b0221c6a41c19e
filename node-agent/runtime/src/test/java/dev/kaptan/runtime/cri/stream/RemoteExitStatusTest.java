package dev.kaptan.runtime.cri.stream;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

import java.io.IOException;

class RemoteExitStatusTest {

    @Test
    void readsTheExitCodeAmongTheCauses() throws IOException {
        assertThat(parse("{\"status\":\"Success\"}")).isEqualTo(new RemoteExitStatus(0, ""));
        assertThat(
                        parse(
                                """
                                {"status":"Failure","message":"command terminated with exit code 7",
                                 "reason":"NonZeroExitCode",
                                 "details":{"causes":[{"reason":"ExitCode","message":"7"}]}}
                                """))
                .isEqualTo(new RemoteExitStatus(7, ""));
    }

    @Test
    void hasNoExitCodeIfNoCommandRan() throws IOException {
        assertThat(parse("{\"status\":\"Failure\",\"message\":\"container not running\"}"))
                .isEqualTo(new RemoteExitStatus(null, "container not running"));
        assertThat(parse("").exitCode()).isNull();
    }

    private static RemoteExitStatus parse(String json) throws IOException {
        return RemoteExitStatus.parse(json.getBytes(UTF_8));
    }
}
