package dev.kaptan.service.http;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.NegotiatingServerConnection;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Closes connections whose client takes too long for the handshake or the request headers. Jetty's
 * idle timeout is not enough, because an unauthenticated client can reset it with every byte.
 * Requests with complete headers have no time limit here.
 */
final class SlowHeaderReaper extends ConnectionReaper {

    /** Upstream's {@code ReadHeaderTimeout}. */
    static final Duration READ_HEADER_TIMEOUT = Duration.ofSeconds(32);

    private static final Logger log = LoggerFactory.getLogger(SlowHeaderReaper.class);

    /**
     * A request whose headers are not complete yet.
     *
     * @param requests the number of earlier requests on the connection
     */
    private record IncompleteRequest(long requests, long sinceNanos) {}

    private final Duration timeout;
    private Map<EndPoint, IncompleteRequest> unfinished = new IdentityHashMap<>();

    SlowHeaderReaper(ServerConnector connector, Duration timeout) {
        super(connector, timeout.dividedBy(4));
        this.timeout = timeout;
    }

    @Override
    protected void scan() {
        long now = System.nanoTime();
        Map<EndPoint, IncompleteRequest> found = new IdentityHashMap<>();
        for (EndPoint client : connector().getConnectedEndPoints()) {
            Connection connection = innermost(client.getConnection());
            if (connection == null || !isUnfinished(connection)) {
                continue;
            }
            long requests = connection.getMessagesIn();
            IncompleteRequest before = unfinished.get(client);
            IncompleteRequest same =
                    before != null && before.requests() == requests
                            ? before
                            : new IncompleteRequest(requests, now);
            if (now - same.sinceNanos() < timeout.toNanos()) {
                found.put(client, same);
            } else {
                log.debug("{} has not finished a request", client.getRemoteSocketAddress());
                client.close(new TimeoutException("the request was not finished in time"));
            }
        }
        unfinished = found;
    }

    static @Nullable Connection innermost(@Nullable Connection connection) {
        return connection instanceof SslConnection tls
                ? tls.getSslEndPoint().getConnection()
                : connection;
    }

    /**
     * Returns whether the client is still sending headers or has not sent its first request yet.
     * Always false for an upgraded connection.
     */
    private static boolean isUnfinished(Connection connection) {
        if (connection instanceof HttpConnection http) {
            var parser = http.getParser();
            return parser.inHeaderState() && (!parser.isStart() || http.getMessagesIn() == 0);
        }
        return isNegotiating(connection);
    }

    /** Returns whether the protocol is still to be chosen, by ALPN or from the first bytes. */
    static boolean isNegotiating(Connection connection) {
        return connection instanceof NegotiatingServerConnection
                || (connection instanceof Connection.UpgradeFrom
                        && !(connection instanceof ConnectionMetaData));
    }
}
