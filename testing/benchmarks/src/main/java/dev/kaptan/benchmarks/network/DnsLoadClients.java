package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.ClosedLoopLoad;

import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Clients that resolve Service names over UDP, each with one query in flight at a time. */
final class DnsLoadClients implements AutoCloseable {

    private static final int RESPONSE_BYTES = 512;
    private static final int ATTEMPTS = 50;
    private static final int TIMEOUT_MILLIS = 2_000;

    private final DnsServerProcess server;
    private final List<byte[]> queries;
    private final List<DatagramSocket> sockets = new ArrayList<>();

    DnsLoadClients(DnsServerProcess server, SampleServices services, int clients)
            throws IOException {
        this.server = server;
        this.queries =
                IntStream.range(0, services.count()).mapToObj(DnsLoadClients::buildQuery).toList();
        for (int i = 0; i < clients; i++) {
            var socket = new DatagramSocket();
            socket.connect(server.address());
            socket.setSoTimeout(TIMEOUT_MILLIS);
            sockets.add(socket);
        }
    }

    DnsServerProcess server() {
        return server;
    }

    private static byte[] buildQuery(int service) {
        var name = Name.fromConstantString(SampleServices.domainName(service) + ".");
        return Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)).toWire();
    }

    /** Waits until the DNS server resolves the last of the sample Services. */
    void awaitReady() throws IOException, InterruptedException {
        int last = queries.size() - 1;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                var responses = new Message(query(0, last)).getSection(Section.ANSWER);
                if (responses.size() == 1
                        && responses.getFirst() instanceof ARecord found
                        && found.getAddress()
                                .getHostAddress()
                                .equals(SampleServices.address(last))) {
                    return;
                }
            } catch (IOException notYet) {
                // The server is still starting.
            }
            Thread.sleep(100);
        }
        throw new IllegalStateException(server.name() + " does not resolve the Services");
    }

    /** Runs the load. A lost response, or one without an address, aborts the benchmark. */
    ClosedLoopLoad.LoadResult during(Duration time) throws InterruptedException {
        return ClosedLoopLoad.during(
                time,
                sockets.size(),
                (client, number) -> {
                    byte[] response =
                            query(client, (number * sockets.size() + client) % queries.size());
                    if (response[7] != 1) {
                        throw new IllegalStateException(server.name() + " returned no address");
                    }
                });
    }

    private byte[] query(int client, int queryIndex) throws IOException {
        byte[] bytes = queries.get(queryIndex);
        var socket = sockets.get(client);
        socket.send(new DatagramPacket(bytes, bytes.length));
        var response = new DatagramPacket(new byte[RESPONSE_BYTES], RESPONSE_BYTES);
        do {
            socket.receive(response);
        } while (response.getData()[0] != bytes[0] || response.getData()[1] != bytes[1]);
        return Arrays.copyOf(response.getData(), response.getLength());
    }

    @Override
    public void close() {
        sockets.forEach(DatagramSocket::close);
    }
}
