package dev.kaptan.agent.remotecommand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;

class MessageSplitterTest {
    private final List<ByteBuffer> frames = new ArrayList<>();
    private final MessageSplitter splitter = new MessageSplitter(ChannelProtocol.V4, this::keep);
    private final MessageSplitter base64 =
            new MessageSplitter(ChannelProtocol.V4_BASE64, this::keep);

    private void keep(ByteBuffer frame) {
        frames.add(ByteBuffer.allocate(frame.remaining()).put(frame).flip());
    }

    private byte[] received(int channel) {
        var all = new ByteArrayOutputStream();
        for (var frame : frames) {
            assertThat(frame.remaining()).isLessThanOrEqualTo(MessageSplitter.MAX_FRAME_BYTES);
            assertThat(frame.get(0)).isEqualTo((byte) channel);
            all.write(frame.array(), 1, frame.remaining() - 1);
        }
        frames.clear();
        return all.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({"0,1", "5,1", "32768,7", "32769,32769", "24577,100000", "1048576,65535"})
    void aMessageOfAnySizeArrivesWholeHoweverItIsFragmented(int size, int part) {
        var data = new byte[size];
        new Random(size).nextBytes(data);
        var binary = ByteBuffer.allocate(size + 1).put((byte) 4).put(data).flip();
        for (int at = 0; at <= size; at += part) {
            splitter.addBinary(binary.slice(at, Math.min(part, size + 1 - at)), at + part > size);
        }
        assertThat(received(4)).isEqualTo(data);

        var text = "2" + Base64.getEncoder().encodeToString(data);
        for (int at = 0; at < text.length(); at += part) {
            base64.addText(text.substring(at, Math.min(text.length(), at + part)), false);
        }
        base64.addText("", true);
        assertThat(received(2)).isEqualTo(data);
    }

    @Test
    void theProtocolDecidesTheEncodingAndNotTheTypeOfAMessage() {
        splitter.addText("\0grüß", true);
        assertThat(received(0)).isEqualTo("grüß".getBytes(StandardCharsets.UTF_8));

        base64.addBinary(StandardCharsets.UTF_8.encode("0aGk="), true);
        assertThat(received(0)).containsExactly('h', 'i');
    }

    @Test
    void aSmallMessageIsOneFrameAndAnEmptyOneNone() {
        base64.addText("", true);
        base64.addText("4aG", false);
        base64.addText("k=", true);
        assertThat(frames).containsExactly(ByteBuffer.wrap(new byte[] {4, 'h', 'i'}));
        assertThatThrownBy(() -> base64.addText("0*", true))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
