package dev.kaptan.runtime.spdy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

class SpdySessionTest {

    private static final int FRAME_BYTES = 32 * 1024;
    private static final int FRAMES = 2048;

    /** Each read ends within a header, so the decoder always keeps some bytes. */
    @Test
    void aStreamWhoseReadsNeverEndWithAFrameNeedsBoundedMemory() throws IOException {
        var sent = new CRC32();
        var received = new CRC32();
        var wire = ByteBuffer.allocate(2 * FRAME_BYTES);
        try (var receiver = new SpdySession(bytes -> {});
                var sender =
                        new SpdySession(bytes -> {
                            int limit = bytes.limit();
                            wire.put(bytes.limit(3)).flip();
                            receiver.receive(wire, (stream, data) -> received.update(data));
                            wire.clear().put(bytes.limit(limit));
                        })) {
            long before = pooledBytes();
            var frame = new byte[FRAME_BYTES];
            for (int i = 0; i < FRAMES; i++) {
                frame[i] = (byte) i;
                sent.update(frame);
                sender.write(1, frame, 0, frame.length);
            }
            sender.end(1);

            assertThat(pooledBytes() - before).isLessThan(FRAMES * FRAME_BYTES / 4);
        }
        assertThat(received.getValue()).isEqualTo(sent.getValue());
    }

    private static long pooledBytes() {
        var metric = ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric();
        return metric.usedDirectMemory() + metric.usedHeapMemory();
    }
}
