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

/** Asks for the addresses of Services by UDP, each client for another name after each answer. */
final class DnsClients implements AutoCloseable {

    private static final int ANSWER_BYTES = 512;
    private static final int ATTEMPTS = 50;
    private static final int ANSWER_WITHIN_MILLIS = 2_000;

    private final DnsServerProcess server;
    private final List<byte[]> questions;
    private final List<DatagramSocket> sockets = new ArrayList<>();

    DnsClients(DnsServerProcess server, SampleServices services, int clients) throws IOException {
        this.server = server;
        this.questions =
                IntStream.range(0, services.count()).mapToObj(DnsClients::question).toList();
        for (int i = 0; i < clients; i++) {
            var socket = new DatagramSocket();
            socket.connect(server.address());
            socket.setSoTimeout(ANSWER_WITHIN_MILLIS);
            sockets.add(socket);
        }
    }

    DnsServerProcess server() {
        return server;
    }

    private static byte[] question(int service) {
        var name = Name.fromConstantString(SampleServices.domainName(service) + ".");
        return Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)).toWire();
    }

    /** Returns when the server gives the address of the last Service. */
    void awaitAnswer() throws IOException, InterruptedException {
        int last = questions.size() - 1;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                var answers = new Message(ask(0, last)).getSection(Section.ANSWER);
                if (answers.size() == 1
                        && answers.getFirst() instanceof ARecord found
                        && found.getAddress()
                                .getHostAddress()
                                .equals(SampleServices.address(last))) {
                    return;
                }
            } catch (IOException notYet) {
                // it still starts
            }
            Thread.sleep(100);
        }
        throw new IllegalStateException(server.name() + " does not know the Services");
    }

    /** Any answer that is lost or has no address ends the benchmark. */
    ClosedLoopLoad.LoadResult during(Duration time) throws InterruptedException {
        return ClosedLoopLoad.during(
                time,
                sockets.size(),
                (client, number) -> {
                    byte[] answer =
                            ask(client, (number * sockets.size() + client) % questions.size());
                    if (answer[7] != 1) {
                        throw new IllegalStateException(server.name() + " gives no address");
                    }
                });
    }

    private byte[] ask(int client, int question) throws IOException {
        byte[] bytes = questions.get(question);
        var socket = sockets.get(client);
        socket.send(new DatagramPacket(bytes, bytes.length));
        var answer = new DatagramPacket(new byte[ANSWER_BYTES], ANSWER_BYTES);
        do {
            socket.receive(answer);
        } while (answer.getData()[0] != bytes[0] || answer.getData()[1] != bytes[1]);
        return Arrays.copyOf(answer.getData(), answer.getLength());
    }

    @Override
    public void close() {
        sockets.forEach(DatagramSocket::close);
    }
}
