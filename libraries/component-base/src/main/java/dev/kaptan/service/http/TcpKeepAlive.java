package dev.kaptan.service.http;

import org.eclipse.jetty.io.Connection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.SocketChannel;

/**
 * Detects clients that disappeared without closing their connection. It enables {@link
 * KeepAliveProbes} on idle connections. {@link DeadPeerReaper} handles the connections that the
 * kernel does not probe.
 */
final class TcpKeepAlive implements Connection.Listener {

    private static final Logger log = LoggerFactory.getLogger(TcpKeepAlive.class);

    @Override
    public void onOpened(Connection connection) {
        if (connection.getEndPoint().getTransport() instanceof SocketChannel channel) {
            try {
                KeepAliveProbes.enable(channel.socket());
            } catch (IOException | UnsupportedOperationException e) {
                log.debug("Failed to enable TCP keep-alive on {}", channel, e);
            }
        }
    }
}
