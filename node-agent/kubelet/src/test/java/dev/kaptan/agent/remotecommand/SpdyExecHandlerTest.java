package dev.kaptan.agent.remotecommand;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.adapter.BoundedPipe;
import dev.kaptan.runtime.spdy.SpdySession;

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

    /** A textual log of what the command and its client observe. */
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        threads.shutdownNow();
    }

    /** A command that echoes its input and exits only when its session closes. */
    private final class EchoSession implements StreamSession {
        private final BoundedPipe output = new BoundedPipe();
        private final CountDownLatch closed = new CountDownLatch(1);
        private boolean lost;

        @Override
        public OutputStream stdin() {
            return new OutputStream() {
                @Override
                public void write(int b) {
                    output.write(ByteBuffer.wrap(new byte[] {(byte) b}));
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
            events.add("end of input");
            output.end();
        }

        @Override
        public void resize(int width, int height) {
            events.add(width + "x" + height);
        }

        @Override
        public int awaitExit() {
            if (lost) {
                throw ContainerRuntimeException.of(
                        ContainerRuntimeException.Kind.ENGINE_UNAVAILABLE, "lost the engine");
            }
            return 0;
        }

        @Override
        public void close() {
            output.end();
            closed.countDown();
        }
    }

    /** A client whose frames reach the handler synchronously. */
    private final class SpdyPeer implements SpdySession.FrameListener {
        private final EchoSession session = new EchoSession();
        private Runnable whileStarting = () -> {};
        private final SpdySession frames = new SpdySession(this::send);
        private final SpdyExecHandler agent =
                new SpdyExecHandler(
                        SpdyExecProtocol.V4,
                        TERMINAL,
                        channels -> start(),
                        new SpdySession(this::receive),
                        threads,
                        () -> events.add("all said"));

        private StreamSession start() {
            events.add("started");
            whileStarting.run();
            return session;
        }

        private void send(ByteBuffer bytes) throws IOException {
            agent.received(bytes);
        }

        private void receive(ByteBuffer bytes) throws IOException {
            frames.receive(bytes, this);
        }

        int open(String type) throws IOException {
            return frames.open(Map.of("streamtype", type));
        }

        void write(int stream, String text) throws IOException {
            frames.write(stream, text.getBytes(ISO_8859_1), 0, text.length());
        }

        @Override
        public void data(int stream, ByteBuffer bytes) {
            events.add(stream + " " + ISO_8859_1.decode(bytes));
        }

        @Override
        public void reset(int stream) {
            events.add(stream + " reset");
        }
    }

    @Test
    void startsOnceAllStreamsAreOpenAndSeesEndOfInput() throws Exception {
        var spdyPeer = new SpdyPeer();
        int error = spdyPeer.open("error");
        int stdin = spdyPeer.open("stdin");
        spdyPeer.open("stdin");
        assertThat(events.take()).as("a second stdin").isEqualTo("5 reset");
        int stdout = spdyPeer.open("stdout");
        assertThat(events).isEmpty();
        int resize = spdyPeer.open("resize");
        assertThat(events.take()).isEqualTo("started");

        spdyPeer.write(resize, "{\"Width\":80,\"Height\":24}\n");
        assertThat(events.take()).isEqualTo("80x24");
        spdyPeer.write(resize, "no size");
        spdyPeer.write(stdin, "x");
        assertThat(events.take()).isEqualTo(stdout + " x");
        spdyPeer.frames.end(stdin);
        assertThat(events.take()).isEqualTo("end of input");
        assertThat(events.take()).startsWith(error + " {").contains("Success");
        assertThat(events.take()).isEqualTo("all said");
        spdyPeer.session.closed.await();
    }

    @Test
    void aLostRuntimeIsNotReportedAsSuccess() throws Exception {
        var spdyPeer = new SpdyPeer();
        spdyPeer.session.lost = true;
        int error = spdyPeer.open("error");
        int stdin = spdyPeer.open("stdin");
        spdyPeer.open("stdout");
        spdyPeer.open("resize");
        assertThat(events.take()).isEqualTo("started");
        spdyPeer.frames.end(stdin);
        assertThat(events.take()).isEqualTo("end of input");
        assertThat(events.take()).startsWith(error + " {").contains("lost the engine");
    }

    @Test
    void resetsTheStreamOfAClientThatWritesTooEarly() throws Exception {
        var spdyPeer = new SpdyPeer();
        int stdin = spdyPeer.open("stdin");
        spdyPeer.write(stdin, "x");
        assertThat(events.take()).isEqualTo(stdin + " reset");
    }

    @Test
    void releasesTheSessionOfADisconnectedClient() throws Exception {
        var spdyPeer = new SpdyPeer();
        for (var type : new String[] {"error", "stdin", "stdout", "resize"}) {
            spdyPeer.open(type);
        }
        assertThat(events.take()).isEqualTo("started");
        spdyPeer.agent.close();
        spdyPeer.session.closed.await();
    }

    @Test
    void releasesTheSessionIfTheClientDisconnectsDuringStart() throws Exception {
        var spdyPeer = new SpdyPeer();
        spdyPeer.whileStarting = () -> threads.execute(spdyPeer.agent::close);
        for (var type : new String[] {"error", "stdin", "stdout", "resize"}) {
            spdyPeer.open(type);
        }
        spdyPeer.session.closed.await();
    }
}
