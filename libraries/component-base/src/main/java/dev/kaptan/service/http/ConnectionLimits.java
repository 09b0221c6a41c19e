package dev.kaptan.service.http;

import dev.kaptan.service.http.ConnectionBudget.OpenRequest;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.function.Function;

/**
 * The protections that every Jetty server has (ADR 114): the {@link ConnectionBudget}, the {@link
 * SlowHeaderReaper} and {@link TcpKeepAlive}.
 */
public final class ConnectionLimits extends AbstractLifeCycle
        implements HttpConfiguration.Customizer {

    private static final String ATTRIBUTE = OpenRequest.class.getName();

    /** About what a request takes, with its thread, and a header field besides its text. */
    private static final int REQUEST_BYTES = 8 * 1024;

    private static final int FIELD_BYTES = 128;

    private final ServerConnector connector;
    private final ConnectionBudget budget;

    private ConnectionLimits(ServerConnector connector, ConnectionBudget budget) {
        this.connector = connector;
        this.budget = budget;
    }

    /** Protects all connectors of a server that has not started. It replaces Spring Boot's. */
    public static void install(Server server) {
        install(server, ConnectionBudget.PROCESS);
    }

    static void install(Server server, ConnectionBudget budget) {
        server.setConnectors(
                Arrays.stream(server.getConnectors())
                        .map(each -> protect(own((ServerConnector) each), budget))
                        .toArray(Connector[]::new));
    }

    /** Returns a connector that calls {@link #newEndPoint}. */
    private static ServerConnector own(ServerConnector given) {
        if (given instanceof CloseAllOnStopConnector || given instanceof UnboundConnector) {
            return given;
        }
        var copy =
                new CloseAllOnStopConnector(
                        given.getServer(),
                        given.getConnectionFactories().toArray(ConnectionFactory[]::new));
        copy.setDefaultProtocol(given.getDefaultProtocol());
        copy.setHost(given.getHost());
        copy.setPort(given.getPort());
        copy.setIdleTimeout(given.getIdleTimeout());
        return copy;
    }

    private static ServerConnector protect(ServerConnector connector, ConnectionBudget budget) {
        if (connector.getBean(ConnectionLimits.class) == null) {
            connector.setAcceptQueueSize(SocketAcceptor.BACKLOG);
            connector.addBean(new ConnectionLimits(connector, budget));
            connector.addBean(
                    new SlowHeaderReaper(connector, SlowHeaderReaper.READ_HEADER_TIMEOUT));
            connector.addBean(new TcpKeepAlive());
            connector.addBean(new DeadPeerReaper(connector));
        }
        return connector;
    }

    @Override
    protected void doStart() {
        for (var factory : connector.getConnectionFactories()) {
            if (factory instanceof HttpConfiguration.ConnectionFactory http) {
                var configuration = http.getHttpConfiguration();
                // A connection's header cache is several times as large as the connection.
                configuration.setHeaderCacheSize(0);
                if (configuration.getCustomizer(ConnectionLimits.class) == null) {
                    configuration.addCustomizer(this);
                }
            }
        }
    }

    /**
     * Exempts a request's connection from the budget until the request ends.
     *
     * @param attributes returns the request's attributes by name
     */
    public static void markAuthenticated(Function<String, @Nullable Object> attributes) {
        if (attributes.apply(ATTRIBUTE) instanceof OpenRequest request) {
            request.markAuthenticated();
        }
    }

    /** Returns whether a request's connection is gone, so that it needs no response. */
    public static boolean isAbandoned(Function<String, @Nullable Object> attributes) {
        return attributes.apply(ATTRIBUTE) instanceof OpenRequest request && request.isAbandoned();
    }

    @Override
    public Request customize(Request request, HttpFields.Mutable responseHeaders) {
        var endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
        if ((endPoint instanceof EndPoint.Wrapper tls ? tls.unwrap() : endPoint)
                instanceof CountedEndPoint counted) {
            var open = counted.account.onRequest(size(request));
            request.setAttribute(ATTRIBUTE, open);
            Request.addCompletionListener(request, failure -> open.end());
        }
        return request;
    }

    /** HTTP/2 compresses headers, so the bytes received say little about their size. */
    private static long size(Request request) {
        long bytes =
                REQUEST_BYTES
                        + length(request.getHttpURI().getPath())
                        + length(request.getHttpURI().getQuery());
        for (var field : request.getHeaders()) {
            bytes += FIELD_BYTES + field.getName().length() + length(field.getValue());
        }
        return bytes;
    }

    private static int length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }

    /** Creates an endpoint, which counts against the budget if the connector has these limits. */
    static SocketChannelEndPoint newEndPoint(
            ServerConnector connector,
            SocketChannel channel,
            ManagedSelector selector,
            SelectionKey key)
            throws IOException {
        var limits = connector.getBean(ConnectionLimits.class);
        var endPoint =
                limits == null
                        ? new SocketChannelEndPoint(
                                channel, selector, key, connector.getScheduler())
                        : limits.new CountedEndPoint(channel, selector, key);
        endPoint.setIdleTimeout(connector.getIdleTimeout());
        return endPoint;
    }

    private final class CountedEndPoint extends SocketChannelEndPoint {

        private final ConnectionBudget.Account account;

        CountedEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key)
                throws IOException {
            super(channel, selector, key, connector.getScheduler());
            // The caller may hold the TLS lock of another connection, and closing takes this one's.
            account =
                    budget.open(
                            channel.getLocalAddress(),
                            channel.getRemoteAddress(),
                            ConnectionBudget.CONNECTION_BYTES,
                            () -> connector.getExecutor().execute(this::evict));
        }

        private void evict() {
            if (!isUpgraded()) {
                close();
            }
        }

        /** An authorized request has made the connection a WebSocket or a tunnel. */
        private boolean isUpgraded() {
            var connection = SlowHeaderReaper.innermost(getConnection());
            return connection != null
                    && !(connection instanceof ConnectionMetaData)
                    && !SlowHeaderReaper.isNegotiating(connection);
        }

        @Override
        public int fill(ByteBuffer buffer) throws IOException {
            int filled = super.fill(buffer);
            if (filled <= 0) {
                return filled;
            }
            if (isUpgraded()) {
                account.close();
            } else if (account.isOpen()) {
                account.onReceived(filled);
            } else {
                throw new EofException("too many connections await authentication");
            }
            return filled;
        }

        @Override
        public void onClose(Throwable cause) {
            account.close();
            super.onClose(cause);
        }
    }
}
