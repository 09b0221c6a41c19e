package dev.kaptan.api.http;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Serves HTTP/2 without TLS to clients that begin with its preface (RFC 9113, section 3.3). It
 * declines {@code Upgrade: h2c}, which that RFC deprecates and the JDK's client always offers.
 */
final class PriorKnowledgeHttp2Factory extends AbstractConnectionFactory
        implements ConnectionFactory.Upgrading {

    private final HttpConfiguration http;
    private @Nullable HTTP2CServerConnectionFactory http2;

    PriorKnowledgeHttp2Factory(HttpConfiguration http) {
        super("h2c");
        this.http = http;
    }

    @Override
    public @Nullable Connection upgradeConnection(
            Connector connector,
            EndPoint client,
            MetaData.Request request,
            HttpFields.Mutable response) {
        return request.getMethod().equals("PRI")
                ? http2().upgradeConnection(connector, client, request, response)
                : null;
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint client) {
        return http2().newConnection(connector, client);
    }

    /** Loads HTTP/2 for its first client. */
    private synchronized HTTP2CServerConnectionFactory http2() {
        if (http2 == null) {
            http2 = new HTTP2CServerConnectionFactory(http);
            addManaged(http2);
        }
        return http2;
    }
}
