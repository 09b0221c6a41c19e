package dev.kaptan.runtime.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;

class BoundedPipeTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void passesEveryByteInOrder() throws Exception {
        long seed = System.nanoTime();
        var random = new SplittableRandom(seed);
        byte[] sent = new byte[1 << 20];
        random.nextBytes(sent);
        var pipe = new BoundedPipe();
        var writer = Thread.startVirtualThread(() -> write(pipe, sent, random));
        assertThat(pipe.input().readAllBytes()).as("seed %d", seed).isEqualTo(sent);
        assertThat(writer.join(TIMEOUT)).isTrue();
    }

    private static void write(BoundedPipe pipe, byte[] bytes, SplittableRandom random) {
        for (int at = 0; at < bytes.length; ) {
            int length = Math.min(bytes.length - at, random.nextInt(1, 100_000));
            pipe.write(ByteBuffer.wrap(bytes, at, length));
            at += length;
        }
        pipe.end();
    }

    @Test
    void unblocksTheWriterWhenTheReaderCloses() throws Exception {
        var pipe = new BoundedPipe();
        var writer = Thread.startVirtualThread(() -> pipe.write(ByteBuffer.allocate(1 << 20)));
        assertThat(pipe.input().read()).isZero();
        assertThat(writer.join(Duration.ofMillis(50))).as("it waits while full").isFalse();
        pipe.input().close();
        assertThat(writer.join(TIMEOUT)).isTrue();
    }

    @Test
    void keepsTheOrderWhenItGrowsAroundItsEnd() throws IOException {
        var sent = new byte[20_000];
        new SplittableRandom(1).nextBytes(sent);
        var pipe = new BoundedPipe();
        pipe.write(ByteBuffer.wrap(sent, 0, 3000));
        assertThat(pipe.input().readNBytes(2000)).isEqualTo(Arrays.copyOf(sent, 2000));

        pipe.write(ByteBuffer.wrap(sent, 3000, 17_000));
        pipe.end();

        assertThat(pipe.input().readAllBytes()).isEqualTo(Arrays.copyOfRange(sent, 2000, 20_000));
    }

    @Test
    void aPollTellsAnEmptyPipeFromAnEndedOne() {
        var pipe = new BoundedPipe();
        assertThat(pipe.isReadable()).isFalse();
        assertThat(pipe.poll(ByteBuffer.allocate(8))).isZero();

        pipe.write(ByteBuffer.allocate(3));
        pipe.end();

        assertThat(pipe.poll(ByteBuffer.allocate(8))).isEqualTo(3);
        assertThat(pipe.isReadable()).isTrue();
        assertThat(pipe.poll(ByteBuffer.allocate(8))).isEqualTo(-1);
    }

    @Test
    void deliversRemainingBytesAfterTheEnd() throws IOException {
        var pipe = new BoundedPipe();
        pipe.write(ByteBuffer.wrap(new byte[] {1, 2}));
        pipe.end();
        assertThat(pipe.input().readAllBytes()).containsExactly(1, 2);
    }
}
