package dev.kaptan.agent.remotecommand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.StreamSession;

import org.junit.jupiter.api.Test;

import tools.jackson.core.JacksonException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

class RemoteCommandSessionTest {

    @Test
    void parsesTerminalSizesOnlyAsJson() {
        var json = "{\"Width\": 80, \"Height\": 24}".getBytes(StandardCharsets.UTF_8);
        assertThat(RemoteCommandSession.size(json).get("Width")).isEqualTo(80);
        var yaml = "Width: 80".getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> RemoteCommandSession.size(yaml))
                .isInstanceOf(JacksonException.class);
    }

    /** It drops the input that is queued when its streams are closed. */
    private static final class QueuingSession implements StreamSession {
        private final ByteArrayOutputStream queued = new ByteArrayOutputStream();
        private final CountDownLatch exited = new CountDownLatch(1);
        private volatile int delivered;

        @Override
        public OutputStream stdin() {
            return queued;
        }

        @Override
        public InputStream stdout() {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream stderr() {
            return InputStream.nullInputStream();
        }

        @Override
        public void closeStdin() {
            delivered = queued.size();
            exited.countDown();
        }

        @Override
        public void resize(int width, int height) {}

        @Override
        public int awaitExit() throws InterruptedException {
            exited.await();
            return 0;
        }

        @Override
        public void close() {
            queued.reset();
            exited.countDown();
        }
    }

    @Test
    void theCommandGetsTheInputThatCameBeforeTheDisconnect() throws IOException {
        var command = new QueuingSession();
        try (var threads = Executors.newCachedThreadPool()) {
            var remote =
                    new RemoteCommandSession(
                            command, new ExecChannels(ChannelProtocol.V4, frame -> {}), threads);
            threads.execute(remote::run);

            remote.received(ExecChannels.STDIN, ByteBuffer.allocate(100));
            remote.close();
        }

        assertThat(command.delivered).isEqualTo(100);
    }
}
