package dev.kaptan.agent.remotecommand;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

class ExecChannelsTest {

    private static List<String> sent(ChannelProtocol protocol, int exitCode) throws IOException {
        var frames = new ArrayList<String>();
        var channels =
                new ExecChannels(
                        protocol,
                        frame ->
                                frames.add(new String(frame.array(), StandardCharsets.ISO_8859_1)));
        channels.send(ExecChannels.STDOUT, "hi".getBytes(StandardCharsets.US_ASCII), 2);
        channels.sendExitStatus(exitCode);
        return frames;
    }

    @Test
    void sendsTheExitCodeInAStatusSinceV4() throws IOException {
        for (var protocol : List.of(ChannelProtocol.V5, ChannelProtocol.V4)) {
            assertThat(sent(protocol, 3))
                    .satisfiesExactly(
                            frame -> assertThat(frame).isEqualTo("\1hi"),
                            frame -> assertThat(frame).startsWith("\3{").contains("\"3\""));
        }
    }

    @Test
    void sendsOnlyFailuresToPlainProtocolClients() throws IOException {
        assertThat(sent(ChannelProtocol.PLAIN, 0)).containsExactly("\1hi");
        assertThat(sent(ChannelProtocol.PLAIN, 3))
                .containsExactly(
                        "\1hi", "\3command terminated with non-zero exit code: exit status 3");
    }

    @Test
    void writesTextMessages() throws IOException {
        assertThat(sent(ChannelProtocol.PLAIN_BASE64, 0)).containsExactly("1aGk=");
    }

    @Test
    void treatsClientsWithoutAProtocolAsLegacy() {
        assertThat(ChannelProtocol.of(null)).isEqualTo(ChannelProtocol.PLAIN);
        assertThat(ChannelProtocol.of("v5.channel.k8s.io")).isEqualTo(ChannelProtocol.V5);
    }
}
