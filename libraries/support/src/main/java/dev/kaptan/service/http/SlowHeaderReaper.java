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
 * Closes connections whose client needs too long for a handshake or for the headers of a request.
 * The idle timeout does not find them: each byte begins it anew, and nobody has to sign in for
 * that. Requests whose headers are complete take as long as they like.
 */
public final class SlowHeaderReaper extends ConnectionReaper implements Connection.Listener {

    /** Upstream's {@code ReadHeaderTimeout}. */
    public static final Duration LONGEST = Duration.ofSeconds(32);

    private static final Logger log = LoggerFactory.getLogger(SlowHeaderReaper.class);

    /**
     * A request that is not there yet.
     *
     * @param requests that the connection had before it
     */
    private record IncompleteRequest(long requests, long sinceNanos) {}

    /**
     * A client that has sent nothing whole since its last answer.
     *
     * @param idle whether it had an answer before
     */
    private record WaitingClient(EndPoint client, boolean idle, long since) {

        /** Those go first that never had an answer, the oldest of them before the others. */
        static final Comparator<WaitingClient> ORDER =
                Comparator.comparing(WaitingClient::idle).thenComparing(WaitingClient::since);
    }

    private final Duration longest;
    private final int most;
    private Map<EndPoint, IncompleteRequest> unfinished = new IdentityHashMap<>();

    /** How many connections are let in until some have to go. */
    private volatile int limit;

    public SlowHeaderReaper(ServerConnector connector, Duration longest) {
        this(connector, longest, Integer.MAX_VALUE);
    }

    /**
     * @param most connections at once that wait for a request; where there are more, some of them
     *     are closed. Those with a request, and upgraded ones, may be as many as they like
     */
    public SlowHeaderReaper(ServerConnector connector, Duration longest, int most) {
        super(connector, longest.dividedBy(4));
        this.longest = longest;
        this.most = most;
        this.limit = most;
    }

    @Override
    public void onOpened(Connection connection) {
        if (connector().getConnectedEndPoints().size() > limit) {
            makeRoom();
        }
    }

    /** Closes an eighth more than it has to, so that a flood pays for few looks. */
    private synchronized void makeRoom() {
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
        int closed = waiting.size() <= most ? 0 : waiting.size() - most + most / 8;
        waiting.subList(0, closed)
                .forEach(each -> each.client().close(new TimeoutException("others need the room")));
        // The next look at the connections lowers it again.
        limit = Math.max(most, count - closed + most / 8);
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
    protected void look() {
        limit = most;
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
            if (now - same.sinceNanos() < longest.toNanos()) {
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
     * Whether headers are on their way, or the first request of all is. Connections that were
     * upgraded have had one.
     */
    private static boolean isUnfinished(Connection connection) {
        if (connection instanceof HttpConnection http) {
            var parser = http.getParser();
            return parser.inHeaderState() && (!parser.isStart() || http.getMessagesIn() == 0);
        }
        return connection instanceof NegotiatingServerConnection;
    }
}
