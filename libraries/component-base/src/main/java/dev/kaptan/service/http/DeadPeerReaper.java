package dev.kaptan.service.http;

import dev.kaptan.helpers.net.SocketTable;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Closes connections whose client disappeared while data was in flight. The kernel does not send
 * keep-alive probes on such a connection, but retransmits for about 15 minutes (tcp(7), {@code
 * tcp_retries2}). Slow readers are not affected, because they still send ACKs.
 */
final class DeadPeerReaper extends ConnectionReaper {

    private static final Logger log = LoggerFactory.getLogger(DeadPeerReaper.class);

    private static final SocketTable SOCKETS = new SocketTable(Path.of("/proc/self/net"));
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(10);

    /**
     * The number of unacknowledged retransmissions after which a connection is closed. They take
     * about 25 s on a fast network.
     */
    private static final int MAX_RETRANSMISSIONS = 7;

    /** The value of {@link SocketTable#retransmittedSegments} at the last scan. */
    private long lastRetransmitCount;

    DeadPeerReaper(ServerConnector connector) {
        super(connector, SCAN_INTERVAL);
    }

    /**
     * Closes unresponsive connections. Listing the sockets is expensive (16 ms of CPU on a 24 GB
     * host), so it is done only if the kernel has retransmitted since the last scan.
     */
    @Override
    protected void scan() {
        try {
            var endPoints = connector().getConnectedEndPoints();
            long before = lastRetransmitCount;
            lastRetransmitCount = SOCKETS.retransmittedSegments();
            if (!endPoints.isEmpty() && lastRetransmitCount != before) {
                var gone =
                        SOCKETS.unresponsivePeers(connector().getLocalPort(), MAX_RETRANSMISSIONS);
                if (!gone.isEmpty()) {
                    endPoints.stream()
                            .filter(endPoint -> gone.contains(endPoint.getRemoteSocketAddress()))
                            .forEach(DeadPeerReaper::close);
                }
            }
        } catch (IOException e) {
            log.debug("Failed to check for unresponsive clients", e);
        }
    }

    private static void close(EndPoint endPoint) {
        log.debug("{} does not answer any more", endPoint.getRemoteSocketAddress());
        endPoint.close(new IOException("the client stopped responding"));
    }
}
