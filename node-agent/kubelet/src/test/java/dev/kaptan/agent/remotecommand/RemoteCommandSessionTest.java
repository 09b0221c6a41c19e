package dev.kaptan.agent.remotecommand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import tools.jackson.core.JacksonException;

import java.nio.charset.StandardCharsets;

class RemoteCommandSessionTest {

    @Test
    void parsesTerminalSizesOnlyAsJson() {
        var json = "{\"Width\": 80, \"Height\": 24}".getBytes(StandardCharsets.UTF_8);
        assertThat(RemoteCommandSession.size(json).get("Width")).isEqualTo(80);
        var yaml = "Width: 80".getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> RemoteCommandSession.size(yaml))
                .isInstanceOf(JacksonException.class);
    }
}
