package dev.kaptan.agent.remotecommand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;

class MessageSplitterTest {
    private final List<ByteBuffer> frames = new ArrayList<>();
    private final MessageSplitter splitter = new MessageSplitter(frames::add);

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
            splitter.addText(text.substring(at, Math.min(text.length(), at + part)), false);
        }
        splitter.addText("", true);
        assertThat(received(2)).isEqualTo(data);
    }

    @Test
    void aSmallMessageIsOneFrameAndAnEmptyOneNone() {
        splitter.addText("", true);
        splitter.addText("4aG", false);
        splitter.addText("k=", true);
        assertThat(frames).containsExactly(ByteBuffer.wrap(new byte[] {4, 'h', 'i'}));
        assertThatThrownBy(() -> splitter.addText("0*", true))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
