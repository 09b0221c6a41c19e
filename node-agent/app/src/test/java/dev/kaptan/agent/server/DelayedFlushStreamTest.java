package dev.kaptan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Queue;

class DelayedFlushStreamTest {

    private final Queue<Runnable> delayed = new ArrayDeque<>();
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    @Test
    void linesShareOneFlushAndALaterLineGetsItsOwn() throws IOException {
        var stream = new DelayedFlushStream(sent, delayed::add);
        stream.write(new byte[] {1});
        stream.write(new byte[] {2});
        assertThat(sent.size()).isZero();
        assertThat(delayed).hasSize(1);

        delayed.remove().run();
        assertThat(sent.toByteArray()).containsExactly(1, 2);

        stream.write(new byte[] {3});
        delayed.remove().run();
        assertThat(sent.toByteArray()).containsExactly(1, 2, 3);
    }

    @Test
    void closingSendsTheRest() throws IOException {
        try (var stream = new DelayedFlushStream(sent, delayed::add)) {
            stream.write(new byte[] {1});
        }

        assertThat(sent.toByteArray()).containsExactly(1);
    }

    @Test
    void aFailedFlushFailsTheNextWrite() throws IOException {
        var broken = OutputStream.nullOutputStream();
        broken.close();
        var stream = new DelayedFlushStream(broken, delayed::add);
        stream.write(new byte[] {1});

        delayed.remove().run();

        assertThatIOException().isThrownBy(() -> stream.write(new byte[] {2}));
    }
}
