package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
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

    private static ForwardingResolver resolver(String servers) {
        var config =
                DnsConfig.parse(
                        Map.of("upstreamNameservers", servers),
                        DnsRecords.name("cluster.local"),
                        _ -> {});
        return new ForwardingResolver(() -> config, Path.of("unused"));
    }

    private static int ask(ForwardingResolver resolver) throws IOException {
        var query =
                Message.newQuery(Record.newRecord(DnsRecords.name("a.example"), Type.A, DClass.IN));
        return resolver.resolve(query, false).getRcode();
    }

    /** Prints the response code for a query from a shutdown hook. */
    public static void main(String[] servers) {
        var resolver = resolver(servers[0]);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            try {
                                System.out.println(Rcode.string(ask(resolver)));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        }));
    }

    /** The agent stops its Pods while its JVM exits. */
    @Test
    void forwardsWhileTheProcessExits() throws IOException {
        try (var server = new Server(Rcode.NXDOMAIN)) {
            var output =
                    ExternalCommand.of(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-classpath",
                                    System.getProperty("java.class.path"),
                                    ForwardingResolverTest.class.getName(),
                                    "[" + server + "]")
                            .run(Duration.ofMinutes(1));

            assertThat(output.all()).contains("NXDOMAIN");
        }
    }

    @Test
    void aSilentServerDelaysOneQueryAndARefusalIsNotFinal() throws IOException {
        try (var silent = new Server(SILENT);
                var refusing = new Server(Rcode.REFUSED);
                var working = new Server(Rcode.NXDOMAIN)) {
            var resolver = resolver("[%s, %s, %s]".formatted(silent, refusing, working));

            for (int i = 0; i < 3; i++) {
                assertThat(ask(resolver)).isEqualTo(Rcode.NXDOMAIN);
            }

            assertThat(silent.queries).hasValue(1);
        }
    }
}
