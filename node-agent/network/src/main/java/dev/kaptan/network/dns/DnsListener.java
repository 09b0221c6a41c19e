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

/** Takes questions by UDP and TCP on one port of one address. */
final class DnsListener implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(DnsListener.class);

    /** Of RFC 1035; a client that takes more says so (RFC 6891). */
    private static final int SMALLEST = 512;

    /** Fits into every path's packets, as servers agreed on in 2020. */
    private static final int LARGEST = 1232;

    /**
     * More than may wait for other servers ({@link ConcurrencyLimitedResolver}), of all clients and of each: the rest is for names of the cluster, which take no time.
     */
    private static final int AT_ONCE = 3 * ConcurrencyLimitedResolver.AT_ONCE;

    private static final int OF_ONE_CLIENT = 3 * ConcurrencyLimitedResolver.OF_ONE_CLIENT;

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final DnsQueryHandler questions;
    private final DatagramSocket datagrams;
    private final DnsTcpServer connections;
    private final Duration timeout;
    private final ClientConcurrencyLimiter turns = new ClientConcurrencyLimiter(AT_ONCE, OF_ONE_CLIENT);

    private DnsListener(
            DnsQueryHandler questions,
            DatagramSocket datagrams,
            DnsTcpServer connections,
            Duration timeout) {
        this.questions = questions;
        this.datagrams = datagrams;
        this.connections = connections;
        this.timeout = timeout;
    }

    /** On a loopback port that is free for both protocols. */
    static DnsListener open(DnsResponder answering) throws IOException {
        return open(answering, PATIENCE);
    }

    /**
     * @param patience for each question that comes by TCP
     */
    static DnsListener open(DnsResponder answering, Duration patience) throws IOException {
        var questions = new DnsQueryHandler(answering);
        for (int attempt = 0; ; attempt++) {
            try {
                return bind(
                        questions,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        patience);
            } catch (IOException e) {
                if (attempt == 10) {
                    throw e;
                }
            }
        }
    }

    /** Opens a second port that gives the same responses. */
    DnsListener copyAt(InetSocketAddress address) throws IOException {
        return bind(questions, address, timeout);
    }

    private static DnsListener bind(DnsQueryHandler questions, InetSocketAddress address, Duration timeout)
            throws IOException {
        var datagrams = new DatagramSocket(address);
        try {
            var server = new ServerSocket(datagrams.getLocalPort(), 50, address.getAddress());
            var connections = new DnsTcpServer(questions, server, timeout);
            var port = new DnsListener(questions, datagrams, connections, timeout);
            Thread.ofVirtual().name("dns-udp").start(port::receive);
            Thread.ofVirtual().name("dns-tcp").start(connections::accept);
            return port;
        } catch (IOException e) {
            datagrams.close();
            throw e;
        }
    }

    int number() {
        return datagrams.getLocalPort();
    }

    private void receive() {
        while (!datagrams.isClosed()) {
            var packet = new DatagramPacket(new byte[LARGEST], LARGEST);
            try {
                datagrams.receive(packet);
            } catch (IOException e) {
                continue; // closed, or a client that has left
            }
            // A flood is dropped here: clients ask again.
            if (turns.take(packet.getAddress())) {
                Thread.ofVirtual().start(() -> answer(packet));
            }
        }
    }

    private void answer(DatagramPacket packet) {
        var client = packet.getAddress();
        try {
            var query = DnsQueryHandler.read(Arrays.copyOf(packet.getData(), packet.getLength()));
            var answer = fitting(questions.answer(query, client, false), size(query));
            datagrams.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
        } catch (IOException | RuntimeException e) {
            LOG.debug("a DNS question cannot be answered: {}", e.toString());
        } finally {
            turns.giveBack(client);
        }
    }

    private static int size(Message query) {
        var options = query.getOPT();
        return options == null ? SMALLEST : Math.clamp(options.getPayloadSize(), SMALLEST, LARGEST);
    }

    /** Leaves out answers that do not fit and says so: some clients are content with the rest. */
    static byte[] fitting(Message answer, int size) {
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
