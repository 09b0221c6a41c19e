package dev.kaptan.standalone.platform.relay;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy from a loopback port to any reachable API server. TLS terminates at the API server,
 * whose certificate is also valid for loopback.
 */
public final class ApiServerRelay implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServerRelay.class);
    private static final int CONNECT_MS = 3000;
    private static final int BACKLOG = 100;

    private final ServerSocket listening;
    private final Map<RelayedConnection, URI> links = new ConcurrentHashMap<>();
    private final Thread accepting;
    private final Thread probing;

    /** The API servers, starting with the one that most recently accepted a connection. */
    private volatile List<URI> servers;

    private ApiServerRelay(List<URI> servers, ServerSocket listening, Duration period) {
        this.servers = List.copyOf(servers);
        this.listening = listening;
        this.accepting = Thread.ofVirtual().name("relay").start(this::accept);
        this.probing = Thread.ofVirtual().name("relay-probes").start(() -> probe(period));
    }

    /**
     * Starts the relay.
     *
     * @param servers at least one {@code https://host:port}
     * @param period how often to probe the servers in use, to detect hosts that fail without
     *     closing their connections
     */
    public static ApiServerRelay start(List<URI> servers, Duration period) throws IOException {
        var listening = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        return new ApiServerRelay(servers, listening, period);
    }

    /** Returns the API address for clients on this host. */
    public URI address() {
        return URI.create("https://127.0.0.1:" + listening.getLocalPort());
    }

    public List<URI> servers() {
        return servers;
    }

    /** Replaces the list of servers; existing connections stay open. */
    public synchronized void setServers(List<URI> now) {
        var ordered = new ArrayList<>(servers);
        ordered.retainAll(now);
        now.stream().filter(each -> !ordered.contains(each)).forEach(ordered::add);
        servers = List.copyOf(ordered);
    }

    private synchronized void prefer(URI server) {
        if (servers.contains(server) && !servers.getFirst().equals(server)) {
            var ordered = new ArrayList<>(servers);
            ordered.remove(server);
            ordered.addFirst(server);
            servers = List.copyOf(ordered);
        }
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                var client = listening.accept();
                Thread.ofVirtual().name("relay-connect").start(() -> forward(client));
            } catch (IOException e) {
                LOG.debug("Failed to accept a connection: {}", e.getMessage());
                RelayedConnection.backOff();
            }
        }
    }

    private void forward(Socket client) {
        for (var server : servers) {
            try {
                var relayedConnection = new RelayedConnection(client, connect(server));
                prefer(server);
                links.put(relayedConnection, server);
                relayedConnection.run(() -> links.remove(relayedConnection));
                if (listening.isClosed()) {
                    relayedConnection.close(); // added after close() had run
                }
                return;
            } catch (IOException e) {
                LOG.debug("{} is not reachable: {}", server, e.getMessage());
            }
        }
        RelayedConnection.close(client);
    }

    private static Socket connect(URI server) throws IOException {
        var socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), CONNECT_MS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void probe(Duration period) {
        try {
            while (!listening.isClosed()) {
                Thread.sleep(period);
                Set.copyOf(links.values()).forEach(this::probe);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void probe(URI server) {
        try {
            connect(server).close();
        } catch (IOException e) {
            LOG.info("{} is no longer reachable, closing its connections", server);
            links.forEach((link, peer) -> {
                if (peer.equals(server)) {
                    link.close();
                }
            });
        }
    }

    /** Closes all connections. The port refuses new connections once this returns. */
    @Override
    public void close() throws IOException {
        listening.close();
        probing.interrupt();
        accepting.interrupt();
        // Wait for the accepting thread: the port stays open until its accept() call returns.
        RelayedConnection.join(accepting);
        links.keySet().forEach(RelayedConnection::close);
    }
}
