package dev.kaptan.client.connect;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

class AsciiWatchInterceptorTest {

    @Test
    void aChunkMayEndAnywhere() {
        var bytes = "aä€😀".getBytes(UTF_8);
        for (int end = 0; end <= bytes.length; end++) {
            var escaper = new AsciiWatchInterceptor.Escaper();
            var first = US_ASCII.decode(escaper.escape(ByteBuffer.wrap(bytes, 0, end)));
            var second =
                    US_ASCII.decode(
                            escaper.escape(ByteBuffer.wrap(bytes, end, bytes.length - end)));

            assertThat(first.toString() + second).isEqualTo("a\\u00e4\\u20ac\\ud83d\\ude00");
        }
    }
}
