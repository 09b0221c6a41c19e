package dev.kaptan.cli.relay;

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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Forwards connections from loopback to an API server that lives. TLS ends at the server, whose
 * certificate is for loopback, too.
 */
public final class ApiServerRelay implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServerRelay.class);
    private static final int CONNECT_MS = 3000;
    private static final int BACKLOG = 100;
    private static final Duration REST = Duration.ofMillis(100);

    private final ServerSocket listening;
    private final Set<RelayedConnection> links = ConcurrentHashMap.newKeySet();
    private final Thread accepting;
    private final Thread probing;

    /** The one that answered last is the first. */
    private volatile List<URI> servers;

    private ApiServerRelay(List<URI> servers, ServerSocket listening, Duration period) {
        this.servers = List.copyOf(servers);
        this.listening = listening;
        this.accepting = Thread.ofVirtual().name("relay").start(this::accept);
        this.probing = Thread.ofVirtual().name("relay-probes").start(() -> probe(period));
    }

    /**
     * @param servers {@code https://host:port}, at least one
     * @param period between two looks whether a server in use still answers: a machine that
     *     vanished closes no connections
     */
    public static ApiServerRelay start(List<URI> servers, Duration period) throws IOException {
        var listening = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        return new ApiServerRelay(servers, listening, period);
    }

    /** Where clients of this machine find the API. */
    public URI address() {
        return URI.create("https://127.0.0.1:" + listening.getLocalPort());
    }

    public List<URI> servers() {
        return servers;
    }

    /** Replaces the servers to choose from; connections stay. */
    public synchronized void use(List<URI> now) {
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
                LOG.debug("no connection was accepted: {}", e.getMessage());
                rest();
            }
        }
    }

    /** A process without free file descriptors fails at once, again and again. */
    private static void rest() {
        try {
            Thread.sleep(REST);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void forward(Socket client) {
        for (var server : servers) {
            try {
                var link = new RelayedConnection(server, client, connect(server));
                prefer(server);
                links.add(link);
                link.run(() -> links.remove(link));
                if (listening.isClosed()) {
                    link.close(); // it came too late for close()
                }
                return;
            } catch (IOException e) {
                LOG.debug("{} does not answer: {}", server, e.getMessage());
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
                if (servers.size() > 1) {
                    links.stream().map(RelayedConnection::server).distinct().toList().forEach(this::probe);
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void probe(URI server) {
        try {
            connect(server).close();
        } catch (IOException e) {
            LOG.info("{} does not answer any more: its connections go to another one", server);
            links.stream().filter(each -> each.server().equals(server)).forEach(RelayedConnection::close);
        }
    }

    /** Ends all connections. The port refuses new ones when this returns. */
    @Override
    public void close() throws IOException {
        listening.close();
        probing.interrupt();
        accepting.interrupt();
        RelayedConnection.join(accepting); // a closed socket listens until the thread in accept() has left it
        links.forEach(RelayedConnection::close);
    }
}
