package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpFamily;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Uses socket listings in the format of little-endian Linux. */
class HostListeningPortsTest {

    private static final String HEAD =
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt uid\n";

    @TempDir Path sockets;

    private static String line(String local, String state) {
        return "   0: %s 00000000:0000 %s 00000000:00000000 00:00000000 00000000  0\n"
                .formatted(local, state);
    }

    private void write(String file, String... lines) throws IOException {
        Files.writeString(sockets.resolve(file), HEAD + String.join("", lines));
    }

    private HostListeningPorts ports() {
        return new HostListeningPorts(
                IpFamily.IPV4, sockets, () -> Set.of("127.0.0.1", "192.0.2.7"));
    }

    @Test
    void readsTheAddressesThatProcessesListenOn() throws Exception {
        write("tcp", line("0100007F:1538", "0A"), line("0100007F:1539", "01"));
        write("tcp6", line("00000000000000000000000000000000:0050", "0A"));
        write(
                "udp",
                line("070200C0:0035", "07"),
                line("00000000:9C40", "07"),
                line("0100007F:0036", "01"));
        write(
                "udp6",
                line("0000000000000000FFFF00000100007F:0037", "07"),
                line("00000000000000000000000001000000:0038", "07"));
        assertThat(ports().read())
                .containsExactlyInAnyOrder(
                        "127.0.0.1 . tcp . 5432",
                        "127.0.0.1 . tcp . 80",
                        "192.0.2.7 . tcp . 80",
                        "192.0.2.7 . udp . 53",
                        "127.0.0.1 . udp . 55",
                        "127.0.0.1 . udp . 56");
    }

    @Test
    void anIpv4ProgramAlsoKeepsTheIpv6AddressOfLocalhost() throws Exception {
        write(
                "tcp",
                line("0100007F:0050", "0A"),
                line("00000000:0051", "0A"),
                line("070200C0:0052", "0A"));
        assertThat(
                        new HostListeningPorts(
                                        IpFamily.IPV6, sockets, () -> Set.of("::1", "fd00::7"))
                                .read())
                .containsExactlyInAnyOrder("::1 . tcp . 80", "::1 . tcp . 81");
    }

    @Test
    void noticesASocketThatOpensOrCloses() throws Exception {
        var ports = ports();
        write("tcp", line("0100007F:1538", "0A"));
        assertThat(ports.hasChanged()).isTrue();
        ports.read();
        write("tcp", line("0100007F:1538", "0A"), line("0100007F:1539", "01"));
        assertThat(ports.hasChanged()).isFalse();
        write("tcp");
        assertThat(ports.hasChanged()).isTrue();
    }

    @Test
    void reservesNothingIfSocketsCannotBeRead() {
        assertThat(ports().read()).isEmpty();
    }
}
