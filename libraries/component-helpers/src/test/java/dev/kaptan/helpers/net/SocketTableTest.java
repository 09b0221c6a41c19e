package dev.kaptan.helpers.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

class SocketTableTest {
    @TempDir private Path directory;

    /** Asks for the peers of port 6443, which is 192B, in a table with one connection. */
    private Set<InetSocketAddress> unresponsivePeers(
            String table, String ends, String timer, int retransmissions) throws IOException {
        Files.writeString(
                directory.resolve(table),
                "  sl  local_address rem_address\n  12: %s 01 00000027:00000000 %s:00000200 %08X     0        0 407896 4 0000 20 4 30 10 -1\n"
                        .formatted(ends, timer, retransmissions));
        return new SocketTable(directory).unresponsivePeers(6443, 7);
    }

    @ParameterizedTest
    @CsvSource({
        "tcp, 0100007F, 127.0.0.1",
        "tcp6, 0000000000000000FFFF00000100007F, 127.0.0.1",
        "tcp6, B80D0120000000000000000001000000, 2001:db8::1"
    })
    void listsPeersWithRetransmissions(String table, String address, String peer)
            throws IOException {
        assertThat(unresponsivePeers(table, "%s:192B %<s:B19B".formatted(address), "01", 7))
                .containsExactly(new InetSocketAddress(peer, 0xB19B));
    }

    /** Too few retransmissions, a slow reader, and a connection of which we are the client. */
    @ParameterizedTest
    @CsvSource({
        "0100007F:192B 0100007F:B19B, 01, 6",
        "0100007F:192B 0100007F:B19B, 04, 9",
        "0100007F:B19B 0100007F:192B, 01, 9"
    })
    void ignoresOtherConnections(String ends, String timer, int retransmissions)
            throws IOException {
        assertThat(unresponsivePeers("tcp", ends, timer, retransmissions)).isEmpty();
    }

    @Test
    void countsRetransmittedSegments() throws IOException {
        var table = new SocketTable(directory);
        assertThat(table.retransmittedSegments()).isZero();

        Files.writeString(
                directory.resolve("snmp"),
                """
                Ip: Forwarding DefaultTTL
                Ip: 1 64
                Tcp: RtoAlgorithm OutSegs RetransSegs InErrs
                Tcp: 1 2146035 10013 7
                Udp: InDatagrams
                Udp: 5
                """);
        assertThat(table.retransmittedSegments()).isEqualTo(10_013);
    }
}
