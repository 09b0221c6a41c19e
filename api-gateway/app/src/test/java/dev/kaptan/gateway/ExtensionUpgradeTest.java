package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Tests a WebSocket connection to a fake extension API server. */
class ExtensionUpgradeTest {

    private static final String PATH = "/apis/ext.io/v1/talk";

    @TempDir Path folder;

    private final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();

    @Test
    void clientAndServerExchangeMessagesThroughTheGateway() throws Exception {
        var pki = TestPki.in(Files.createDirectory(folder.resolve("extension")), "ext-ca");
        var identity = pki.server("extension", "ext.default.svc");
        var tls = pki.serverTls(identity);
        var engine = new ScriptedEngine();
        try (var server =
                        tls.getServerSocketFactory()
                                .createServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var gateway = TestGateway.start(folder, config -> engine)) {
            var target =
                    new ExtensionServer(
                            "127.0.0.1",
                            server.getLocalPort(),
                            "ext.default.svc",
                            Files.readString(pki.authorityFile()),
                            false);
            engine.on(PATH, request -> target);
            Thread.startVirtualThread(() -> greet(server));

            var socket =
                    gateway.admin()
                            .newWebSocketBuilder()
                            .subprotocols("v5.channel.k8s.io")
                            .buildAsync(
                                    URI.create("wss://127.0.0.1:" + gateway.port() + PATH),
                                    new TextListener())
                            .join();

            assertThat(received.poll(30, TimeUnit.SECONDS))
                    .contains("Upgrade: websocket", "X-Remote-User: admin");
            assertThat(received.poll(30, TimeUnit.SECONDS)).isEqualTo("hi");
            socket.abort();
        }
    }

    /** Accepts one WebSocket connection and sends a greeting. */
    private void greet(ServerSocket server) {
        try (var socket = server.accept()) {
            var in = new BufferedInputStream(socket.getInputStream());
            var head = FakeKubelet.head(in);
            received.add(head);
            var out = socket.getOutputStream();
            NodeStreamTest.handshake(head, out);
            out.write(new byte[] {(byte) 0x81, 2, 'h', 'i'});
            out.flush();
            in.read();
        } catch (Exception e) {
            received.add(e.toString());
        }
    }

    private final class TextListener implements WebSocket.Listener {
        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket from, CharSequence text, boolean last) {
            received.add(text.toString());
            return null;
        }
    }
}
