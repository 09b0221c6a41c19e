package dev.kaptan.service.http;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.SocketChannel;

/**
 * Detects clients that disappeared without closing their connection. It enables {@link
 * KeepAliveProbes} on idle connections. {@link DeadPeerReaper} handles the connections that the
 * kernel does not probe.
 */
public final class TcpKeepAlive implements Connection.Listener {

    private static final Logger log = LoggerFactory.getLogger(TcpKeepAlive.class);

    private TcpKeepAlive() {}

    /** Enables keep-alive probes on all connections that the server accepts. */
    public static void install(Server server) {
        for (Connector connector : server.getConnectors()) {
            connector.addBean(new TcpKeepAlive());
            if (connector instanceof ServerConnector overTcp) {
                overTcp.addBean(new DeadPeerReaper(overTcp));
            }
        }
    }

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
