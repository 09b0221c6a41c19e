package dev.kaptan.standalone.platform.relay;

import dev.kaptan.linux.NodeNamespace.SocketOpener;
import dev.kaptan.service.http.ConnectionBudget;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** Relays the datagrams of one port. Each client has a socket of its own, for its responses. */
final class UdpFlows {
    private static final int MAX_DATAGRAM_BYTES = 65_535;

    /** Above this, a new flow replaces the least recently used one. */
    private static final int MAX_FLOWS = 128;

    /** Linux's {@code nf_conntrack_udp_timeout_stream}. */
    private static final Duration IDLE = Duration.ofSeconds(120);

    private final DatagramChannel port;
    private final SocketOpener<DatagramChannel> sockets;
    private final ConnectionBudget budget;
    private final Predicate<InetAddress> admits;
    private final SequencedMap<SocketAddress, Flow> flows = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param sockets opens a socket that is connected to the target
     */
    UdpFlows(
            DatagramChannel port,
            SocketOpener<DatagramChannel> sockets,
            ConnectionBudget budget,
            Predicate<InetAddress> admits) {
        this.admits = admits;
        this.port = port;
        this.sockets = sockets;
        this.budget = budget;
    }

    /** Runs until the port is closed. */
    void run() {
        var datagram = ByteBuffer.allocate(MAX_DATAGRAM_BYTES);
        while (port.isOpen()) {
            try {
                var client = port.receive(datagram.clear());
                if (!admits.test(((InetSocketAddress) client).getAddress())) {
                    continue;
                }
                var flow = flows.get(client);
                (flow == null || !flow.socket.isOpen() ? open(client) : flow).send(datagram.flip());
            } catch (IOException lost) {
                // A client of UDP repeats its request.
            }
        }
        flows.values().forEach(flow -> RelayedConnection.close(flow.socket));
    }

    private Flow open(SocketAddress client) throws IOException {
        if (flows.size() >= MAX_FLOWS) {
            flows.pollFirstEntry().getValue().socket.close();
        }
        var flow = new Flow(port.getLocalAddress(), client, sockets.open());
        flows.put(client, flow);
        Thread.ofVirtual().name("relay-flow").start(flow::respond);
        return flow;
    }

    private final class Flow {
        private final SocketAddress client;
        private final DatagramChannel socket;
        private final ConnectionBudget.Account account;
        private volatile long lastSent;

        Flow(SocketAddress local, SocketAddress client, DatagramChannel socket) {
            this.client = client;
            this.socket = socket;
            this.account =
                    budget.open(
                            local,
                            client,
                            ConnectionBudget.CONNECTION_BYTES,
                            () -> RelayedConnection.close(socket));
        }

        void send(ByteBuffer datagram) throws IOException {
            lastSent = System.nanoTime();
            socket.write(datagram);
        }

        void respond() {
            var response = new DatagramPacket(new byte[MAX_DATAGRAM_BYTES], MAX_DATAGRAM_BYTES);
            try (socket;
                    account) {
                socket.socket().setSoTimeout((int) IDLE.toMillis());
                boolean active = true;
                while (active) {
                    active = relay(response);
                }
            } catch (IOException closedOrRefused) {
                // The client's next datagram opens another flow.
            }
        }

        /** Returns false if the flow is idle in both directions. */
        private boolean relay(DatagramPacket response) throws IOException {
            try {
                socket.socket().receive(response);
                port.send(ByteBuffer.wrap(response.getData(), 0, response.getLength()), client);
                return true;
            } catch (SocketTimeoutException silent) {
                return System.nanoTime() - lastSent < IDLE.toNanos();
            }
        }
    }
}
