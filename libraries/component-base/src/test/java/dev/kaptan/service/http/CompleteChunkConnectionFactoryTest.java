package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.Semaphore;

/** Verifies the exact bytes that a client reads. */
class CompleteChunkConnectionFactoryTest {

    private static final int TIMEOUT_MS = 60_000;

    private final Server server = new Server();
    private final ServerConnector connector = connector();
    private final Semaphore next = new Semaphore(0);

    private ServerConnector connector() {
        var http = new HttpConfiguration();
        http.setSendDateHeader(false);
        http.setSendServerVersion(false);
        return new ServerConnector(server, 1, 1, new CompleteChunkConnectionFactory(http));
    }

    @BeforeEach
    void start() throws Exception {
        connector.setHost(InetAddress.getLoopbackAddress().getHostAddress());
        server.addConnector(connector);
        server.setHandler(
                new Handler.Abstract() {
                    @Override
                    public boolean handle(Request request, Response response, Callback callback)
                            throws Exception {
                        try (var out = Content.Sink.asOutputStream(response)) {
                            write(out, request.getHttpURI().getPath());
                        }
                        callback.succeeded();
                        return true;
                    }
                });
        server.start();
    }

    private void write(OutputStream out, String path) throws IOException {
        for (var piece : path.substring(1).split("/")) {
            next.acquireUninterruptibly();
            out.write(piece.getBytes(US_ASCII));
            out.flush();
        }
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    private static String read(Socket socket, String end) throws IOException {
        var text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("after " + text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }

    private static void sendRequest(Socket socket, String method, String path) throws IOException {
        var request = method + " " + path + " HTTP/1.1\r\nHost: a\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(US_ASCII));
    }

    @Test
    void terminatesAChunkBeforeTheNextIsWritten() throws Exception {
        try (var socket = new Socket(connector.getHost(), connector.getLocalPort())) {
            socket.setSoTimeout(TIMEOUT_MS);
            for (int i = 0; i < 2; i++) {
                sendRequest(socket, "GET", "/one/three/x");
                next.release();
                assertThat(read(socket, "\r\n\r\n")).contains("Transfer-Encoding: chunked");
                assertThat(read(socket, "one\r\n")).isEqualTo("3\r\none\r\n");
                next.release();
                assertThat(read(socket, "three\r\n")).isEqualTo("5\r\nthree\r\n");
                next.release();
                assertThat(read(socket, "0\r\n\r\n")).isEqualTo("1\r\nx\r\n0\r\n\r\n");
            }
            next.release(2);
            sendRequest(socket, "HEAD", "/a/b");
            assertThat(read(socket, "\r\n\r\n")).startsWith("HTTP/1.1 200 ");
            next.release();
            sendRequest(socket, "GET", "/last");
            assertThat(read(socket, "0\r\n\r\n")).endsWith("\r\n\r\n4\r\nlast\r\n0\r\n\r\n");
        }
    }
}
