package dev.kaptan.standalone.platform;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

@EnabledOnOs(OS.LINUX)
@EnabledIf("dev.kaptan.standalone.platform.Ipv6LoopbackReservation#isNeeded")
class Ipv6LoopbackReservationTest {

    @Test
    void nobodyCanServeTheReservedPort() throws IOException {
        var address = InetAddress.ofLiteral("::1");
        try (var api = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            int port = api.getLocalPort();
            try (var _ = Ipv6LoopbackReservation.of(port)) {
                assertThatThrownBy(() -> new ServerSocket(port, 1, address).close())
                        .isInstanceOf(BindException.class);
                assertThatThrownBy(() -> new Socket(address, port).close())
                        .isInstanceOf(ConnectException.class);
            }
            try (var _ = new ServerSocket(port, 1, address)) {
                assertThatThrownBy(() -> Ipv6LoopbackReservation.of(port))
                        .isInstanceOf(BindException.class);
            }
        }
    }
}
