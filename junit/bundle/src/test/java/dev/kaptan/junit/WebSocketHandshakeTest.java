package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.WebSocketProbe;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;

@KaptanTest
class WebSocketHandshakeTest {

    @Test
    void aWebSocketWaitsForAPongButNotForever(ClusterConnection connection) throws IOException {
        var frames =
                WebSocketProbe.firstFrames(
                        URI.create(connection.url() + "/api/v1/namespaces?watch=true"));

        assertThat(frames)
                .extracting(WebSocketProbe.Frame::opcode)
                .containsExactly(WebSocketProbe.PING, WebSocketProbe.TEXT);
        assertThat(frames.getLast().delay()).isGreaterThan(Duration.ofSeconds(1));
    }
}
