package dev.kaptan.network.dns;

import dev.kaptan.helpers.net.IpAddress;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;

/** Serves DNS over UDP and TCP on one address and port. */
final class DnsListener implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(DnsListener.class);

    /**
     * The limit on concurrent queries. It exceeds the {@link ConcurrencyLimitedResolver} limit, so
     * that cluster names still resolve while upstream servers are slow.
     */
    private static final int MAX_CONCURRENT = 3 * ConcurrencyLimitedResolver.MAX_CONCURRENT;

    private static final int MAX_PER_CLIENT = 3 * ConcurrencyLimitedResolver.MAX_PER_CLIENT;

    static final Duration TCP_TIMEOUT = Duration.ofSeconds(10);

    private final DnsQueryHandler handler;
    private final DatagramChannel datagrams;
    private final DnsTcpServer connections;
    private final Duration timeout;
    private final ClientConcurrencyLimiter limiter =
            new ClientConcurrencyLimiter(MAX_CONCURRENT, MAX_PER_CLIENT);

    private DnsListener(
            DnsQueryHandler handler,
            DatagramChannel datagrams,
            DnsTcpServer connections,
            Duration timeout) {
        this.handler = handler;
        this.datagrams = datagrams;
        this.connections = connections;
        this.timeout = timeout;
    }

    /**
     * Listens on a loopback port that is free for both protocols.
     *
     * @param preferredPort the port to try first; 0 for any
     * @param timeout the time limit for each TCP query
     */
    static DnsListener open(DnsQueryHandler handler, int preferredPort, Duration timeout)
            throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                return bind(
                        handler,
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(), attempt == 0 ? preferredPort : 0),
                        timeout);
            } catch (IOException e) {
                if (attempt == 10) {
                    throw e;
                }
            }
        }
    }

    /** Opens another listener with the same query handler on the given address. */
    DnsListener copyAt(InetSocketAddress address) throws IOException {
        return bind(handler, address, timeout);
    }

    private static DnsListener bind(
            DnsQueryHandler handler, InetSocketAddress address, Duration timeout)
            throws IOException {
        var datagrams =
                DatagramChannel.open(
                        IpAddress.of(address.getAddress())
                                .family()
                                .select(StandardProtocolFamily.INET, StandardProtocolFamily.INET6));
        try {
            int number = datagrams.bind(address).socket().getLocalPort();
            var server = new ServerSocket(number, 50, address.getAddress());
            var connections = new DnsTcpServer(handler, server, timeout);
            var port = new DnsListener(handler, datagrams, connections, timeout);
            // A virtual thread would take two more thread switches for each query.
            Thread.ofPlatform().daemon().name("dns-udp").start(port::receive);
            Thread.ofVirtual().name("dns-tcp").start(connections::accept);
            return port;
        } catch (IOException e) {
            datagrams.close();
            throw e;
        }
    }

    int portNumber() {
        return datagrams.socket().getLocalPort();
    }

    private void receive() {
        var message = ByteBuffer.allocateDirect(DnsQueryHandler.MAX_UDP_PAYLOAD);
        while (datagrams.isOpen()) {
            try {
                var client = (InetSocketAddress) datagrams.receive(message.clear());
                if (handler.respondFromCache(message.flip())) {
                    datagrams.send(message, client);
                } else if (limiter.tryAcquire(
                        client.getAddress())) { // otherwise the client retries
                    var query = new byte[message.remaining()];
                    message.get(query);
                    Thread.ofVirtual().start(() -> respond(query, client));
                }
            } catch (IOException e) {
                LOG.trace("the socket is closed, or a client is unreachable: {}", e.toString());
            }
        }
    }

    private void respond(byte[] query, InetSocketAddress client) {
        try {
            datagrams.send(
                    ByteBuffer.wrap(handler.respondToDatagram(query, client.getAddress())), client);
        } catch (IOException | RuntimeException e) {
            LOG.debug("failed to answer a DNS query: {}", e.toString());
        } finally {
            limiter.release(client.getAddress());
        }
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        connections.close();
    }
}
