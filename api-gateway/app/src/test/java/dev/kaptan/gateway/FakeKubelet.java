package dev.kaptan.gateway;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/**
 * A fake kubelet on loopback that requires a client certificate and runs a script on each
 * connection.
 */
final class FakeKubelet implements AutoCloseable {

    final List<String> requestHeads = new CopyOnWriteArrayList<>();

    /** Counted down when a script ends for any reason. */
    final CountDownLatch ended = new CountDownLatch(1);

    private final SSLServerSocket server;
    private final ConnectionScript connectionScript;

    @FunctionalInterface
    interface ConnectionScript {
        void run(String head, InputStream in, OutputStream out) throws Exception;
    }

    FakeKubelet(TestPki pki, String nodeName, ConnectionScript connectionScript)
            throws IOException {
        var identity = pki.server(nodeName + "-" + System.nanoTime(), nodeName);
        var tls = pki.serverTls(identity);
        this.connectionScript = connectionScript;
        server = (SSLServerSocket) tls.getServerSocketFactory().createServerSocket(0);
        server.setNeedClientAuth(true);
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                var socket = (SSLSocket) server.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void serve(SSLSocket socket) {
        try (socket) {
            var in = new BufferedInputStream(socket.getInputStream());
            var head = head(in);
            requestHeads.add(head);
            connectionScript.run(head, in, socket.getOutputStream());
        } catch (Exception e) {
            // The latch reports that the script ended.
        } finally {
            ended.countDown();
        }
    }

    /** Reads the request head up to the empty line, which a disconnected client never sends. */
    static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("no more than: " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }

    static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
