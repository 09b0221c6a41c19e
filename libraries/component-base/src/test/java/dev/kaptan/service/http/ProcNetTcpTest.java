package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.util.stream.Stream;

class ProcNetTcpTest {

    private static final String IPV4 = "0100007F";
    private static final String MAPPED = "0000000000000000FFFF0000" + IPV4;

    /** Returns a line in the kernel's format; 192B is port 6443. */
    private static String line(String local, String remote, String timer, int retransmissions) {
        return "  12: %s %s 01 00000027:00000000 %s %08X     0        0 407896 4 0000 20 4 30 10 -1"
                .formatted(local, remote, timer, retransmissions);
    }

    private static Stream<String> unresponsivePeers(String line) {
        return ProcNetTcp.unresponsivePeers(
                Stream.of("  sl  local_address rem_address", line), 6443, 7);
    }

    @Test
    void listsPeersWithRetransmissions() {
        var name = ProcNetTcp.formatEndpoint(new InetSocketAddress("127.0.0.1", 0xB19B));
        assertThat(unresponsivePeers(line(IPV4 + ":192B", IPV4 + ":B19B", "01:00000200", 7)))
                .containsExactly(name);
        assertThat(unresponsivePeers(line(MAPPED + ":192B", MAPPED + ":B19B", "01:00000200", 9)))
                .containsExactly(name);
    }

    @Test
    void listsIpv6Peers() {
        var address = "B80D0120000000000000000001000000";
        assertThat(unresponsivePeers(line(address + ":192B", address + ":B19B", "01:00000200", 7)))
                .containsExactly(
                        ProcNetTcp.formatEndpoint(new InetSocketAddress("2001:db8::1", 0xB19B)));
    }

    @Test
    void countsRetransmittedSegments() throws Exception {
        var lines =
                Stream.of(
                        "Ip: Forwarding DefaultTTL",
                        "Ip: 1 64",
                        "Tcp: RtoAlgorithm OutSegs RetransSegs InErrs",
                        "Tcp: 1 2146035 10013 7",
                        "Udp: InDatagrams",
                        "Udp: 5");
        assertThat(ProcNetTcp.retransmittedSegments(lines)).isEqualTo(10_013);
        assertThat(ProcNetTcp.retransmittedSegments()).isNotNegative();
    }

    @Test
    void ignoresOtherConnections() {
        var ends = new String[] {IPV4 + ":192B", IPV4 + ":B19B"};
        assertThat(unresponsivePeers(line(ends[0], ends[1], "01:00000200", 6)))
                .as("patience")
                .isEmpty();
        assertThat(unresponsivePeers(line(ends[0], ends[1], "04:00000200", 9)))
                .as("slow")
                .isEmpty();
        assertThat(unresponsivePeers(line(ends[1], ends[0], "01:00000200", 9)))
                .as("ours")
                .isEmpty();
    }
}
