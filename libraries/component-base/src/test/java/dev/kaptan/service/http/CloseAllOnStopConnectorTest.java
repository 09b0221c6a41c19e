package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

@Timeout(600)
class CloseAllOnStopConnectorTest {

    private static final int ROUNDS = 20;
    private static final int FIRST = 3;
    private static final int LONG_MILLIS = 60_000;

    /**
     * Clients connect continuously, so one often arrives just as the connector stops. Jetty's own
     * connector left 63 hanging in 94 rounds.
     */
    @Test
    void noClientHangsWhenTheConnectorStops() throws Exception {
        for (int i = 0; i < ROUNDS; i++) {
            var server = new Server(RequestThreadPools.unbounded("test"));
            var connector = new CloseAllOnStopConnector(server, new HttpConnectionFactory());
            connector.setHost("127.0.0.1");
            server.addConnector(connector);
            server.start();
            int port = connector.getLocalPort();
            var clients = new CopyOnWriteArrayList<Socket>();
            var begun = new CountDownLatch(FIRST);
            var coming = Thread.ofVirtual().start(() -> connect(port, clients, begun));
            begun.await();
            connector.stop();
            coming.join();
            assertAllDisconnected(clients);
            server.stop();
        }
    }

    private static void connect(int port, List<Socket> clients, CountDownLatch begun) {
        try {
            while (true) {
                clients.add(new Socket(InetAddress.getLoopbackAddress(), port));
                begun.countDown();
            }
        } catch (IOException rejected) {
            // The connector has stopped.
        }
    }

    /**
     * Each client starts a request, as real clients do. The kernel can drop a connection whose
     * handshake races with the port closing, and resets it only when data arrives.
     */
    private static void assertAllDisconnected(List<Socket> clients) throws IOException {
        for (var client : clients) {
            try (client) {
                client.setSoTimeout(LONG_MILLIS);
                client.getOutputStream().write('G');
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            } catch (SocketTimeoutException waiting) {
                throw new AssertionError("a client waits for ever", waiting);
            } catch (IOException reset) {
                // A reset also notifies the client.
            }
        }
    }
}
