package dev.kaptan.gateway;

import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * An HTTP proxy on loopback that requires a password and connects to one fixed server, whatever
 * host is requested.
 */
public final class FakeHttpProxy implements AutoCloseable {

    private static final String END = "\r\n\r\n";

    private final ServerSocket socket;
    private final int server;

    /** The requested targets, as {@code host:port}. */
    public final Queue<String> connections = new ConcurrentLinkedQueue<>();

    /**
     * @param server the target's port on loopback
     */
    public FakeHttpProxy(int server) throws IOException {
        this.server = server;
        this.socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::accept);
    }

    /** Returns the proxy as clients would find it in the environment. */
    public EnvironmentProxySelector proxies() {
        String url = "http://me:secret@127.0.0.1:" + socket.getLocalPort();
        return new EnvironmentProxySelector(Map.of("HTTPS_PROXY", url));
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket client = socket.accept();
                Thread.startVirtualThread(() -> join(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void join(Socket client) {
        try (client;
                var there = new Socket(InetAddress.getLoopbackAddress(), server)) {
            String request = FakeKubelet.head(client.getInputStream());
            OutputStream response = client.getOutputStream();
            // me:secret
            if (!request.contains("Proxy-Authorization: Basic bWU6c2VjcmV0\r\n")) {
                FakeKubelet.write(response, "HTTP/1.1 407 Proxy Authentication Required" + END);
                return;
            }
            connections.add(request.split(" ", 3)[1]);
            FakeKubelet.write(response, "HTTP/1.1 200 Connection established" + END);
            var back = Thread.startVirtualThread(() -> copy(there, client));
            copy(client, there);
            back.join();
        } catch (IOException ended) {
            // closed by either side
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException ended) {
            // closed by either side
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
