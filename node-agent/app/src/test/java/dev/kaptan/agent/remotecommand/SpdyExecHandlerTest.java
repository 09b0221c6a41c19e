package dev.kaptan.agent.remotecommand;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.adapter.BoundedPipe;
import dev.kaptan.runtime.spdy.SpdySession;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;


import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

@Timeout(60)
class SpdyExecHandlerTest {

    private static final StreamOptions TERMINAL = new StreamOptions(true, true, false, true);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** What the command and its client meet with, in words. */
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        threads.shutdownNow();
    }

    /** A command that writes what it is told, and ends with its session alone. */
    private final class EchoSession implements StreamSession {
        private final BoundedPipe output = new BoundedPipe();
        private final CountDownLatch closed = new CountDownLatch(1);
        private boolean lost;

        @Override
        public OutputStream stdin() {
            return new OutputStream() {
                @Override
                public void write(int b) {
                    output.write(new byte[] {(byte) b});
                }
            };
        }

        @Override
        public InputStream stdout() {
            return output.input();
        }

        @Override
        public InputStream stderr() {
            return InputStream.nullInputStream();
        }

        @Override
        public void closeStdin() {
            heard.add("end of input");
            output.end();
        }

        @Override
        public void resize(int width, int height) {
            heard.add(width + "x" + height);
        }

        @Override
        public int awaitExit() {
            if (lost) {
                throw ContainerRuntimeException.of(ContainerRuntimeException.Kind.ENGINE_UNAVAILABLE, "lost the engine");
            }
            return 0;
        }

        @Override
        public void close() {
            output.end();
            closed.countDown();
        }
    }

    /** A client whose frames reach the agent's side at once. */
    private final class SpdyPeer implements SpdySession.FrameListener {
        private final EchoSession session = new EchoSession();
        private Runnable whileStarting = () -> {};
        private final SpdySession frames = new SpdySession(this::send);
        private final SpdyExecHandler agent =
                new SpdyExecHandler(
                        SpdyProtocol.V4,
                        TERMINAL,
                        channels -> start(),
                        new SpdySession(this::hear),
                        threads,
                        () -> heard.add("all said"));

        private StreamSession start() {
            heard.add("started");
            whileStarting.run();
            return session;
        }

        private void send(byte[] bytes) throws IOException {
            agent.received(ByteBuffer.wrap(bytes));
        }

        private void hear(byte[] bytes) throws IOException {
            frames.receive(bytes, bytes.length, this);
        }

        int open(String type) throws IOException {
            return frames.open(Map.of("streamtype", type));
        }

        void say(int stream, String text) throws IOException {
            frames.write(stream, text.getBytes(ISO_8859_1), 0, text.length());
        }

        @Override
        public void data(int stream, byte[] bytes) {
            heard.add(stream + " " + new String(bytes, ISO_8859_1));
        }

        @Override
        public void reset(int stream) {
            heard.add(stream + " reset");
        }
    }

    @Test
    void startsWhenAllStreamsAreThereAndHearsTheEndOfInput() throws Exception {
        var client = new SpdyPeer();
        int error = client.open("error");
        int stdin = client.open("stdin");
        client.open("stdin");
        assertThat(heard.take()).as("a second stdin").isEqualTo("5 reset");
        int stdout = client.open("stdout");
        assertThat(heard).isEmpty();
        int resize = client.open("resize");
        assertThat(heard.take()).isEqualTo("started");

        client.say(resize, "{\"Width\":80,\"Height\":24}\n");
        assertThat(heard.take()).isEqualTo("80x24");
        client.say(resize, "no size");
        client.say(stdin, "x");
        assertThat(heard.take()).isEqualTo(stdout + " x");
        client.frames.end(stdin);
        assertThat(heard.take()).isEqualTo("end of input");
        assertThat(heard.take()).startsWith(error + " {").contains("Success");
        assertThat(heard.take()).isEqualTo("all said");
        client.session.closed.await();
    }

    @Test
    void aLostEngineIsNoSuccess() throws Exception {
        var client = new SpdyPeer();
        client.session.lost = true;
        int error = client.open("error");
        int stdin = client.open("stdin");
        client.open("stdout");
        client.open("resize");
        assertThat(heard.take()).isEqualTo("started");
        client.frames.end(stdin);
        assertThat(heard.take()).isEqualTo("end of input");
        assertThat(heard.take()).startsWith(error + " {").contains("lost the engine");
    }

    @Test
    void tellsAClientThatWritesTooEarly() throws Exception {
        var client = new SpdyPeer();
        int stdin = client.open("stdin");
        client.say(stdin, "x");
        assertThat(heard.take()).isEqualTo(stdin + " reset");
    }

    @Test
    void freesTheSessionOfAClientThatLeaves() throws Exception {
        var client = new SpdyPeer();
        for (var type : new String[] {"error", "stdin", "stdout", "resize"}) {
            client.open(type);
        }
        assertThat(heard.take()).isEqualTo("started");
        client.agent.close();
        client.session.closed.await();
    }

    @Test
    void freesTheSessionOfAClientThatLeavesWhileItStarts() throws Exception {
        var client = new SpdyPeer();
        client.whileStarting = () -> threads.execute(client.agent::close);
        for (var type : new String[] {"error", "stdin", "stdout", "resize"}) {
            client.open(type);
        }
        client.session.closed.await();
    }
}
