package dev.kaptan.standalone.platform.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

@Timeout(60)
class ApiServerRelayTest {

    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofMillis(50);

    private final List<AutoCloseable> open = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeAll() throws Exception {
        for (var each : open) {
            each.close();
        }
    }

    /** A server that sends its name to each client and leaves the connection open. */
    private final class GreetingServer {
        private final ServerSocket socket;
        private final Thread greeting;

        GreetingServer(String name) throws IOException {
            socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
            open.add(socket);
            greeting = Thread.ofVirtual().start(() -> greet(name));
        }

        /** A closed socket keeps listening until the thread has returned from {@code accept()}. */
        void stop() throws IOException, InterruptedException {
            socket.close();
            greeting.join();
        }

        private void greet(String name) {
            while (!socket.isClosed()) {
                try {
                    var client = socket.accept();
                    open.add(client);
                    client.getOutputStream().write(name.getBytes(StandardCharsets.US_ASCII));
                } catch (IOException closed) {
                    return;
                }
            }
        }

        URI address() {
            return URI.create("https://127.0.0.1:" + socket.getLocalPort());
        }
    }

    private ApiServerRelay relay(Duration period, GreetingServer... servers) throws IOException {
        var relay =
                ApiServerRelay.start(
                        List.of(servers).stream().map(GreetingServer::address).toList(), period);
        open.add(relay);
        return relay;
    }

    private Socket connect(ApiServerRelay relay) throws IOException {
        var socket = new Socket("127.0.0.1", relay.address().getPort());
        open.add(socket);
        return socket;
    }

    private static String greeting(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(1), StandardCharsets.US_ASCII);
    }

    @Test
    void skipsADeadServer() throws Exception {
        var first = new GreetingServer("1");
        var second = new GreetingServer("2");
        var relay = relay(NEVER, first, second);
        assertThat(greeting(connect(relay))).isEqualTo("1");
        first.stop();
        assertThat(greeting(connect(relay))).isEqualTo("2");
        assertThat(relay.servers()).containsExactly(second.address(), first.address());
    }

    /** A host that loses power does not close its connections. */
    @Test
    void connectionsToAServerThatVanishedAreClosed() throws Exception {
        var first = new GreetingServer("1");
        var second = new GreetingServer("2");
        var relay = relay(SOON, first, second);
        var waiting = connect(relay);
        assertThat(greeting(waiting)).isEqualTo("1");
        first.stop(); // its connections stay open
        assertThat(greeting(waiting)).isEmpty();
        assertThat(greeting(connect(relay))).isEqualTo("2");
    }

    @Test
    void connectionsToTheOnlyServerAreClosedToo() throws Exception {
        var only = new GreetingServer("1");
        var waiting = connect(relay(SOON, only));
        assertThat(greeting(waiting)).isEqualTo("1");
        only.stop();
        assertThat(greeting(waiting)).isEmpty();
    }

    @Test
    void serversCanBeAddedAndRemoved() throws IOException {
        var first = new GreetingServer("1");
        var relay = relay(NEVER, first);
        var second = new GreetingServer("2");
        relay.setServers(List.of(second.address(), first.address()));
        assertThat(relay.servers()).containsExactly(first.address(), second.address());
        relay.setServers(List.of(second.address()));
        assertThat(greeting(connect(relay))).isEqualTo("2");
    }

    @Test
    void closesTheConnectionIfNoServerIsReachable() throws Exception {
        var only = new GreetingServer("1");
        var relay = relay(NEVER, only);
        only.stop();
        assertThat(greeting(connect(relay))).isEmpty();
    }

    @Test
    void aClosedRelayReleasesItsPort() throws IOException {
        var only = new GreetingServer("1");
        for (int round = 0; round < 300; round++) {
            var relay = relay(NEVER, only);
            try (var client = connect(relay)) {
                assertThat(greeting(client)).isEqualTo("1");
                relay.close();
            }
            assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> connect(relay));
        }
    }
}
