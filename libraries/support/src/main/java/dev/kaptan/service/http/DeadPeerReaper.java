package dev.kaptan.service.http;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * Closes connections whose client vanished while data was on its way to it. The kernel does not
 * probe such a connection but repeats the data for a quarter of an hour (tcp(7), {@code
 * tcp_retries2}). Clients that only read slowly answer, and stay.
 */
final class DeadPeerReaper extends ConnectionReaper {

    private static final Logger log = LoggerFactory.getLogger(DeadPeerReaper.class);

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);

    /** Each comes twice as late as the one before: after 25 s on a fast network. */
    private static final int REPETITIONS = 7;

    /**
     * What {@link ProcNetTcp#repeated} said at the last look.
     */
    private long repeated;

    DeadPeerReaper(ServerConnector connector) {
        super(connector, BETWEEN_LOOKS);
    }

    /**
     * The kernel goes through a table as large as the machine's memory allows when it tells of its
     * sockets, which takes 16 ms of CPU time with 24 GB. At rest nothing is repeated.
     */
    @Override
    protected void look() {
        try {
            var endPoints = connector().getConnectedEndPoints();
            long before = repeated;
            repeated = ProcNetTcp.repeated();
            if (!endPoints.isEmpty() && repeated != before) {
                var gone = ProcNetTcp.unanswered(connector().getLocalPort(), REPETITIONS);
                if (!gone.isEmpty()) {
                    endPoints.stream()
                            .filter(endPoint -> gone.contains(name(endPoint)))
                            .forEach(DeadPeerReaper::close);
                }
            }
        } catch (IOException e) {
            log.debug("vanished clients will be noticed late", e);
        }
    }

    private static String name(EndPoint endPoint) {
        return endPoint.getRemoteSocketAddress() instanceof InetSocketAddress remote
                ? ProcNetTcp.name(remote)
                : "";
    }

    private static void close(EndPoint endPoint) {
        log.debug("{} does not answer any more", endPoint.getRemoteSocketAddress());
        endPoint.close(new IOException("the client does not answer any more"));
    }
}
