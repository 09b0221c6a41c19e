package dev.kaptan.network.passthrough;

import dev.kaptan.network.http.BackendEndpoint;
import dev.kaptan.network.http.BackendSelector;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.service.http.KeepAliveProbes;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;

/** One client's connection, relayed to a Pod. */
final class TlsTunnel {

    private static final Logger LOG = LoggerFactory.getLogger(TlsTunnel.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
    private static final int MAX_ATTEMPTS = 3;
    private static final int BUFFER_BYTES = 8 * 1024;

    private final Socket client;
    private final ClientHello hello;

    TlsTunnel(Socket client, ClientHello hello) {
        this.client = client;
        this.hello = hello;
    }

    /** Relays until both sides have finished. Tries other Pods if one cannot be reached. */
    void run(ServiceBackend backend, BackendSelector selector)
            throws IOException, InterruptedException {
        var tried = new ArrayList<BackendEndpoint>();
        var endpoint = selector.choose(backend, tried);
        while (endpoint != null && !relayTo(endpoint)) {
            tried.add(endpoint);
            endpoint = tried.size() < MAX_ATTEMPTS ? selector.choose(backend, tried) : null;
        }
    }

    /** Returns false if no connection to the Pod could be made. */
    private boolean relayTo(BackendEndpoint endpoint) throws IOException, InterruptedException {
        endpoint.activeRequests().incrementAndGet();
        try (var pod = new Socket(Proxy.NO_PROXY)) {
            if (!connect(pod, endpoint)) {
                return false;
            }
            configure(client);
            configure(pod);
            hello.writeTo(pod.getOutputStream());
            var upload = Thread.ofVirtual().start(() -> copy(client, pod));
            copy(pod, client);
            upload.join();
            return true;
        } finally {
            endpoint.activeRequests().decrementAndGet();
        }
    }

    private static boolean connect(Socket pod, BackendEndpoint endpoint) {
        try {
            pod.connect(
                    new InetSocketAddress(endpoint.address(), endpoint.port()),
                    CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            LOG.debug("failed to connect to {}", endpoint, e);
            return false;
        }
    }

    /** Keep-alive probes end the connections of peers that disappeared. */
    private static void configure(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        KeepAliveProbes.enable(socket);
    }

    /** Copies one direction and passes its end on. An error ends both directions. */
    private static void copy(Socket from, Socket to) {
        try {
            var in = from.getInputStream();
            var out = to.getOutputStream();
            var buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
            }
            to.shutdownOutput();
        } catch (IOException e) {
            LOG.debug("a TLS tunnel broke", e);
            close(from);
            close(to);
        }
    }

    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("failed to close {}", socket, e);
        }
    }
}
