package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.Polling;

import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the address 127.0.0.2")
@Timeout(120)
class SecondaryAddressListenerTest {

    private static final String SECOND = "127.0.0.2";

    @Test
    void servesOnceTheAddressCanBeBoundAndUntilTheConnectorCloses() throws Exception {
        var server = new Server();
        var connector = new CloseAllOnStopConnector(server, new HttpConnectionFactory());
        connector.setHost("127.0.0.1");
        SecondaryAddressListener.add(connector, SECOND);
        server.addConnector(connector);
        connector.open();
        int port = connector.getLocalPort();
        try {
            try (var taken = new ServerSocket(port, 1, InetAddress.getByName(SECOND))) {
                server.start();
            }
            assertThat(awaitResponse(port)).startsWith("HTTP/1.1 404");

            connector.close();

            assertThatThrownBy(() -> awaitRejection(port)).isInstanceOf(ConnectException.class);
        } finally {
            server.stop();
        }
    }

    private static String awaitResponse(int port) throws IOException, InterruptedException {
        return Polling.await("a response")
                .ignoreException(ConnectException.class)
                .until(
                        () -> {
                            try (var socket = new Socket(SECOND, port)) {
                                socket.getOutputStream()
                                        .write(
                                                "GET / HTTP/1.0\r\n\r\n"
                                                        .getBytes(StandardCharsets.UTF_8));
                                return new String(
                                        socket.getInputStream().readAllBytes(),
                                        StandardCharsets.UTF_8);
                            }
                        },
                        Objects::nonNull);
    }

    /** The JDK releases the socket when the accepting thread has noticed the close. */
    private static void awaitRejection(int port) throws IOException, InterruptedException {
        Polling.await("a refused connection")
                .until(() -> {
                    new Socket(SECOND, port).close();
                    return false;
                });
    }
}
