package dev.kaptan.service.http;

import jdk.net.ExtendedSocketOptions;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Finds clients that vanished without closing their connection: the kernel probes silent connections and breaks those that leave the probes unanswered for {@value #SILENT_SECONDS} seconds; {@link DeadPeerReaper} finds those that it does not probe.
 */
public final class TcpKeepAlive implements Connection.Listener {

    private static final Logger log = LoggerFactory.getLogger(TcpKeepAlive.class);

    static final int FIRST_PROBE_SECONDS = 20;
    static final int BETWEEN_PROBES_SECONDS = 10;
    static final int PROBES = 2;
    static final int SILENT_SECONDS = FIRST_PROBE_SECONDS + PROBES * BETWEEN_PROBES_SECONDS;

    private TcpKeepAlive() {}

    /** Watches all connections that a server will accept. */
    public static void of(Server server) {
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
                probe(channel);
            } catch (IOException | UnsupportedOperationException e) {
                log.debug("a vanished client of {} will be noticed late", channel, e);
            }
        }
    }

    private static void probe(SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true)
                .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, FIRST_PROBE_SECONDS)
                .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, BETWEEN_PROBES_SECONDS)
                .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
    }
}
