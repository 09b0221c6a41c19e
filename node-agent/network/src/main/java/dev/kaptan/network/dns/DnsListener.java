package dev.kaptan.network.dns;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Serves DNS over UDP and TCP on one address and port. */
final class DnsListener implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(DnsListener.class);

    /**
     * The UDP message size limit of RFC 1035, which applies unless the client uses EDNS (RFC 6891).
     */
    private static final int MIN_UDP_PAYLOAD = 512;

    /** The largest UDP message size, chosen to avoid IP fragmentation (DNS Flag Day 2020). */
    private static final int MAX_UDP_PAYLOAD = 1232;

    /**
     * The limit on concurrent queries. It exceeds the {@link ConcurrencyLimitedResolver} limit, so
     * that cluster names still resolve while upstream servers are slow.
     */
    private static final int MAX_CONCURRENT = 3 * ConcurrencyLimitedResolver.MAX_CONCURRENT;

    private static final int MAX_PER_CLIENT = 3 * ConcurrencyLimitedResolver.MAX_PER_CLIENT;

    private static final Duration TCP_TIMEOUT = Duration.ofSeconds(10);

    private final DnsQueryHandler handler;
    private final DatagramSocket datagrams;
    private final DnsTcpServer connections;
    private final Duration timeout;
    private final ClientConcurrencyLimiter limiter =
            new ClientConcurrencyLimiter(MAX_CONCURRENT, MAX_PER_CLIENT);

    private DnsListener(
            DnsQueryHandler handler,
            DatagramSocket datagrams,
            DnsTcpServer connections,
            Duration timeout) {
        this.handler = handler;
        this.datagrams = datagrams;
        this.connections = connections;
        this.timeout = timeout;
    }

    /** Listens on a loopback port that is free for both protocols. */
    static DnsListener open(DnsResponder dnsResponder) throws IOException {
        return open(dnsResponder, TCP_TIMEOUT);
    }

    /** Listens on a free loopback port, with the given timeout for each TCP query. */
    static DnsListener open(DnsResponder dnsResponder, Duration timeout) throws IOException {
        var handler = new DnsQueryHandler(dnsResponder);
        for (int attempt = 0; ; attempt++) {
            try {
                return bind(
                        handler,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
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
        var datagrams = new DatagramSocket(address);
        try {
            var server = new ServerSocket(datagrams.getLocalPort(), 50, address.getAddress());
            var connections = new DnsTcpServer(handler, server, timeout);
            var port = new DnsListener(handler, datagrams, connections, timeout);
            Thread.ofVirtual().name("dns-udp").start(port::receive);
            Thread.ofVirtual().name("dns-tcp").start(connections::accept);
            return port;
        } catch (IOException e) {
            datagrams.close();
            throw e;
        }
    }

    int portNumber() {
        return datagrams.getLocalPort();
    }

    private void receive() {
        while (!datagrams.isClosed()) {
            var packet = new DatagramPacket(new byte[MAX_UDP_PAYLOAD], MAX_UDP_PAYLOAD);
            try {
                datagrams.receive(packet);
            } catch (IOException e) {
                continue; // the socket is closed, or the client is unreachable
            }
            // Drop the query if too many are in progress. The client will retry.
            if (limiter.tryAcquire(packet.getAddress())) {
                Thread.ofVirtual().start(() -> answer(packet));
            }
        }
    }

    private void answer(DatagramPacket packet) {
        var client = packet.getAddress();
        try {
            var query = DnsQueryHandler.read(Arrays.copyOf(packet.getData(), packet.getLength()));
            var answer = truncateToFit(handler.answer(query, client, false), size(query));
            datagrams.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
        } catch (IOException | RuntimeException e) {
            LOG.debug("failed to answer a DNS query: {}", e.toString());
        } finally {
            limiter.release(client);
        }
    }

    private static int size(Message query) {
        var options = query.getOPT();
        return options == null
                ? MIN_UDP_PAYLOAD
                : Math.clamp(options.getPayloadSize(), MIN_UDP_PAYLOAD, MAX_UDP_PAYLOAD);
    }

    /**
     * Serializes a response. If it exceeds the size, drops the records that do not fit and sets the
     * TC (truncated) flag.
     */
    static byte[] truncateToFit(Message answer, int size) {
        var whole = answer.toWire();
        if (whole.length <= size) {
            return whole;
        }
        answer.getHeader().setFlag(Flags.TC);
        answer.removeAllRecords(Section.ADDITIONAL);
        answer.removeAllRecords(Section.AUTHORITY);
        List<Record> records = List.copyOf(answer.getSection(Section.ANSWER));
        for (int i = records.size() - 1; i >= 0 && answer.toWire().length > size; i--) {
            answer.removeRecord(records.get(i), Section.ANSWER);
        }
        return answer.toWire();
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        connections.close();
    }
}
