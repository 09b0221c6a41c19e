package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

class ForwardingResolverTest {

    private static final int SILENT = -1;

    private static final class Server implements AutoCloseable {
        private final DatagramSocket socket =
                new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"));
        private final AtomicInteger queries = new AtomicInteger();

        Server(int code) throws SocketException {
            Thread.ofVirtual().start(() -> serve(code));
        }

        private void serve(int code) {
            try {
                while (true) {
                    var packet = new DatagramPacket(new byte[512], 512);
                    socket.receive(packet);
                    queries.incrementAndGet();
                    if (code != SILENT) {
                        var query =
                                new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
                        packet.setData(DnsResponder.reply(query, code).toWire());
                        socket.send(packet);
                    }
                }
            } catch (IOException closed) {
                // The test has ended.
            }
        }

        @Override
        public String toString() {
            return "\"127.0.0.1:" + socket.getLocalPort() + "\"";
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    @Test
    void aSilentServerDelaysOneQueryAndARefusalIsNotFinal() throws IOException {
        try (var silent = new Server(SILENT);
                var refusing = new Server(Rcode.REFUSED);
                var working = new Server(Rcode.NXDOMAIN)) {
            var config =
                    DnsConfig.parse(
                            Map.of(
                                    "upstreamNameservers",
                                    "[%s, %s, %s]".formatted(silent, refusing, working)),
                            DnsRecords.name("cluster.local"),
                            _ -> {});
            var resolver = new ForwardingResolver(() -> config, Path.of("unused"));

            for (int i = 0; i < 3; i++) {
                var query =
                        Message.newQuery(
                                Record.newRecord(DnsRecords.name("a.example"), Type.A, DClass.IN));
                assertThat(resolver.resolve(query, false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
            }

            assertThat(silent.queries).hasValue(1);
        }
    }
}
