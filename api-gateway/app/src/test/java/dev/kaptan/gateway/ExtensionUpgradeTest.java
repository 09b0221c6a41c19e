package dev.kaptan.gateway;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import static org.assertj.core.api.Assertions.assertThat;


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

/** A WebSocket to an extension server that the test plays. */
class ExtensionUpgradeTest {

    private static final String PATH = "/apis/ext.io/v1/talk";

    @TempDir Path folder;

    private final LinkedBlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @Test
    void clientAndServerTalkThroughTheGateway() throws Exception {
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

            assertThat(heard.poll(30, TimeUnit.SECONDS))
                    .contains("Upgrade: websocket", "X-Remote-User: admin");
            assertThat(heard.poll(30, TimeUnit.SECONDS)).isEqualTo("hi");
            socket.abort();
        }
    }

    /** Accepts one WebSocket and says hi. */
    private void greet(ServerSocket server) {
        try (var socket = server.accept()) {
            var in = new BufferedInputStream(socket.getInputStream());
            var head = FakeKubelet.head(in);
            heard.add(head);
            var out = socket.getOutputStream();
            NodeStreamTest.handshake(head, out);
            out.write(new byte[] {(byte) 0x81, 2, 'h', 'i'});
            out.flush();
            in.read();
        } catch (Exception e) {
            heard.add(e.toString());
        }
    }

    private final class TextListener implements WebSocket.Listener {
        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket from, CharSequence text, boolean last) {
            heard.add(text.toString());
            return null;
        }
    }
}
