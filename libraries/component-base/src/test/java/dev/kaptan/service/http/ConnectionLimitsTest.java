package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.testing.Polling;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

class ConnectionLimitsTest {

    private static final long LIMIT = 4 << 20;

    private final List<Socket> sockets = new ArrayList<>();

    private Socket send(int port, String text) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(socket);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    @Test
    void largeUnfinishedHeadersAreDroppedWhileOtherRequestsAreServed() throws Exception {
        var budget = new ConnectionBudget(() -> LIMIT);
        var server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        ConnectionLimits.install(server, budget);
        var connector = (ServerConnector) server.getConnectors()[0];
        connector
                .getConnectionFactory(HttpConnectionFactory.class)
                .getHttpConfiguration()
                .setRequestHeaderSize(1 << 20);
        var authenticated = new CountDownLatch(1);
        server.setHandler(
                new Handler.Abstract() {
                    @Override
                    public boolean handle(Request request, Response response, Callback done)
                            throws IOException {
                        ConnectionLimits.markAuthenticated(request::getAttribute);
                        authenticated.countDown();
                        Content.Sink.write(response, true, Content.Source.asString(request), done);
                        return true;
                    }
                });
        server.start();
        try {
            int port = connector.getLocalPort();
            var upload =
                    send(
                            port,
                            "POST / HTTP/1.0\r\nContent-Length: 4\r\nA: %s\r\n\r\nup"
                                    .formatted("a".repeat(100_000)));
            authenticated.await();
            var head = "GET / HTTP/1.1\r\nA: " + "a".repeat(40_000);
            var first = send(port, head);
            Polling.await("a counted head").until(() -> budget.used() > 10L * head.length());
            for (int i = 0; i < 30; i++) {
                send(port, head);
            }

            try {
                assertThat(first.getInputStream().read()).isNegative();
            } catch (SocketException reset) {
                // The server has closed the connection with unread input.
            }
            upload.getOutputStream().write("ld".getBytes(US_ASCII));
            assertThat(upload.getInputStream()).asString(US_ASCII).endsWith("upld");
            assertThat(send(port, "GET / HTTP/1.0\r\n\r\n").getInputStream())
                    .asString(US_ASCII)
                    .contains("200 OK");
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
            server.stop();
        }
        Polling.await("an empty budget").until(() -> budget.used() == 0);
    }
}
