package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import jdk.net.ExtendedSocketOptions;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class TcpKeepAliveTest {

    @Test
    void theKernelProbesAnAcceptedConnectionWithinAMinute() throws Exception {
        var server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        ConnectionLimits.install(server);
        var connector = (ServerConnector) server.getConnectors()[0];
        var accepted = new CompletableFuture<SocketChannel>();
        connector.addBean(
                new Connection.Listener() {
                    @Override
                    public void onOpened(Connection connection) {
                        accepted.complete((SocketChannel) connection.getEndPoint().getTransport());
                    }
                });
        server.start();
        try (var client = new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort())) {
            var channel = accepted.get(1, TimeUnit.MINUTES);

            assertThat(channel.socket().getKeepAlive()).isTrue();
            assertThat(
                            channel.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)
                                    + channel.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL)
                                            * channel.getOption(
                                                    ExtendedSocketOptions.TCP_KEEPCOUNT))
                    .isLessThan(60);
        } finally {
            server.stop();
        }
    }
}
