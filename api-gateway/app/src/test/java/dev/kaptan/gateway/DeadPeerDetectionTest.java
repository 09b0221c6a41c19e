package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Tests clients whose host has lost power or network, so that none of their packets arrive. */
@Tag("nightly")
@EnabledIf(
        value = "mayDropPackets",
        disabledReason = "needs root and nft; tools/install-test-tools installs it")
class DeadPeerDetectionTest {

    private static final String TABLE = "inet kaptan_vanished_" + ProcessHandle.current().pid();
    private static final int LARGE = 8 << 20;

    private final ScriptedEngine engine = new ScriptedEngine();

    static boolean mayDropPackets() throws IOException, InterruptedException {
        return nft("add table " + TABLE + "; delete table " + TABLE) == 0;
    }

    private static int nft(String script) throws IOException, InterruptedException {
        try {
            return new ProcessBuilder("nft", script).inheritIO().start().waitFor();
        } catch (IOException e) {
            return -1;
        }
    }

    /** The server side of a watch over HTTP/1.1. */
    private final class ServedWatch {

        final BlockingQueue<byte[]> events = new LinkedBlockingQueue<>();
        final CountDownLatch ended = new CountDownLatch(1);
        final SSLSocket client;

        ServedWatch(String name, SSLContext tls, int port) throws IOException {
            var path = "/api/v1/namespaces/" + name + "/pods";
            engine.on(path, request -> new ApiResponse.Watch("application/json", this::send));
            client = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", port);
            client.getOutputStream()
                    .write(
                            "GET %s?watch=true HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                    .formatted(path)
                                    .getBytes(US_ASCII));
            assertThat(client.getInputStream().read()).isEqualTo('H');
        }

        private void send(ApiResponse.Frames.Sink sink) throws IOException, InterruptedException {
            try {
                sink.flush();
                while (true) {
                    sink.frame(events.take());
                    sink.flush();
                }
            } finally {
                ended.countDown();
            }
        }

        boolean endsWithin(long seconds) throws InterruptedException {
            return ended.await(seconds, TimeUnit.SECONDS);
        }
    }

    @Test
    void endsADeadClientsWatchWithinAMinuteButKeepsASlowReaders(@TempDir Path folder)
            throws Exception {
        try (var gateway = TestGateway.start(folder, config -> engine)) {
            var tls = gateway.tls(gateway.pki.client("CN=admin,O=system:masters"));
            var quiet = new ServedWatch("quiet", tls, gateway.port());
            var bookmarked = new ServedWatch("bookmarked", tls, gateway.port());
            var slow = new ServedWatch("slow", tls, gateway.port());
            slow.events.add(new byte[LARGE]);
            try {
                dropPackets(quiet.client.getLocalPort(), bookmarked.client.getLocalPort());
                var start = System.nanoTime();
                bookmarked.events.add("{}".getBytes(US_ASCII));

                assertThat(bookmarked.endsWithin(60)).as("with data on its way").isTrue();
                assertThat(quiet.endsWithin(60 - seconds(start))).as("quiet").isTrue();
                assertThat(slow.endsWithin(60 - seconds(start))).as("slow").isFalse();
            } finally {
                nft("delete table " + TABLE);
            }
        }
    }

    private static long seconds(long start) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
    }

    private static void dropPackets(int... ports) throws IOException, InterruptedException {
        var script = new StringBuilder("add table " + TABLE + ";");
        script.append("add chain %s in { type filter hook input priority 0; };".formatted(TABLE));
        for (int port : ports) {
            script.append("add rule %s in tcp sport %d drop;".formatted(TABLE, port));
            script.append("add rule %s in tcp dport %d drop;".formatted(TABLE, port));
        }
        assertThat(nft(script.toString())).isZero();
    }
}
