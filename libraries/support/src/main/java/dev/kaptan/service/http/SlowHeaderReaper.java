package dev.kaptan.service.http;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.NegotiatingServerConnection;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Closes connections whose client takes too long for the handshake or the request headers. Jetty's
 * idle timeout is not enough, because an unauthenticated client can reset it with every byte.
 * Requests with complete headers have no time limit here.
 */
public final class SlowHeaderReaper extends ConnectionReaper implements Connection.Listener {

    /** Upstream's {@code ReadHeaderTimeout}. */
    public static final Duration READ_HEADER_TIMEOUT = Duration.ofSeconds(32);

    private static final Logger log = LoggerFactory.getLogger(SlowHeaderReaper.class);

    /**
     * A request whose headers are not complete yet.
     *
     * @param requests the number of earlier requests on the connection
     */
    private record IncompleteRequest(long requests, long sinceNanos) {}

    /**
     * A client that has not sent a complete request since its last response.
     *
     * @param idle whether it has received a response before
     */
    private record WaitingClient(EndPoint client, boolean idle, long since) {

        /** The eviction order: clients that never received a response first, then oldest first. */
        static final Comparator<WaitingClient> ORDER =
                Comparator.comparing(WaitingClient::idle).thenComparing(WaitingClient::since);
    }

    private final Duration timeout;
    private final int maxWaiting;
    private Map<EndPoint, IncompleteRequest> unfinished = new IdentityHashMap<>();

    /** The number of open connections above which waiting connections are evicted. */
    private volatile int limit;

    public SlowHeaderReaper(ServerConnector connector, Duration timeout) {
        this(connector, timeout, Integer.MAX_VALUE);
    }

    /**
     * @param maxWaiting the maximum number of connections that may wait for a request; connections
     *     with an active request and upgraded connections do not count
     */
    public SlowHeaderReaper(ServerConnector connector, Duration timeout, int maxWaiting) {
        super(connector, timeout.dividedBy(4));
        this.timeout = timeout;
        this.maxWaiting = maxWaiting;
        this.limit = maxWaiting;
    }

    @Override
    public void onOpened(Connection connection) {
        if (connector().getConnectedEndPoints().size() > limit) {
            evictExcessConnections();
        }
    }

    /**
     * Closes waiting connections until only 7/8 of {@code maxWaiting} remain. The headroom keeps a
     * connection flood from triggering an eviction for every new connection.
     */
    private synchronized void evictExcessConnections() {
        var clients = connector().getConnectedEndPoints();
        int count = clients.size();
        if (count <= limit) {
            return;
        }
        var waiting =
                clients.stream()
                        .flatMap(SlowHeaderReaper::waiting)
                        .sorted(WaitingClient.ORDER)
                        .toList();
        int closed =
                waiting.size() <= maxWaiting ? 0 : waiting.size() - maxWaiting + maxWaiting / 8;
        waiting.subList(0, closed)
                .forEach(each ->
                        each.client()
                                .close(
                                        new TimeoutException(
                                                "too many connections are waiting for a request")));
        // Raises the limit until the next scan, so that not every new connection triggers an
        // eviction.
        limit = Math.max(maxWaiting, count - closed + maxWaiting / 8);
    }

    private static Stream<WaitingClient> waiting(EndPoint client) {
        Connection connection = innermost(client.getConnection());
        if (connection == null) {
            return Stream.of();
        }
        boolean idle =
                connection instanceof HttpConnection http
                        && http.getParser().isStart()
                        && http.getMessagesIn() > 0;
        return idle || isUnfinished(connection)
                ? Stream.of(new WaitingClient(client, idle, client.getCreatedTimeStamp()))
                : Stream.of();
    }

    @Override
    protected void scan() {
        limit = maxWaiting;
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

    private static @Nullable Connection innermost(@Nullable Connection connection) {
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
        return connection instanceof NegotiatingServerConnection;
    }
}
