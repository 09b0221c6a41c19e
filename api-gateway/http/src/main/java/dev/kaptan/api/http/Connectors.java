package dev.kaptan.api.http;

import dev.kaptan.service.http.CloseAllOnStopConnector;
import dev.kaptan.service.http.CompleteChunkConnectionFactory;
import dev.kaptan.service.http.ConnectionLimits;

import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http2.WindowRateControl;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

import java.time.Duration;

import javax.net.ssl.SSLContext;

/** Creates Jetty connectors for HTTP/1.1 and HTTP/2. */
final class Connectors {

    /** The HTTP/2 stream limit. It is high, because all informers share one connection. */
    private static final int STREAMS_PER_CONNECTION = 1000;

    /** The limit on HTTP/2 resets and pings, against rapid reset attacks (CVE-2023-44487). */
    private static final int CONTROL_FRAMES_PER_SECOND = 1000;

    /**
     * The limit on the request line and headers, which hold the command of an exec. It is a quarter
     * of upstream's, because it applies before authentication.
     */
    private static final int HEADER_BYTES = 256 * 1024;

    /** Longer than the interval between bookmarks, so that idle watches stay open. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(3);

    private Connectors() {}

    /**
     * Adds a TLS connector, with optional client certificates and ALPN, to a server of its own.
     *
     * @param alsoPlaintext whether a client may speak HTTP/1.1 instead of beginning a handshake
     */
    static CloseAllOnStopConnector https(Server server, SSLContext tls, boolean alsoPlaintext) {
        var http = httpConfiguration();
        // Disables the SNI host check, because clients of a load balancer use names that the
        // certificate does not list.
        http.addCustomizer(new SecureRequestCustomizer(false));

        var alpn = new ALPNServerConnectionFactory("h2", "http/1.1");
        alpn.setDefaultProtocol("http/1.1");
        var secure = new SslConnectionFactory(tlsFactory(tls), alpn.getProtocol());
        // A detector falls back to the protocol that follows it.
        var connector =
                new CloseAllOnStopConnector(
                        server,
                        alsoPlaintext ? new DetectorConnectionFactory(secure) : secure,
                        new CompleteChunkConnectionFactory(http),
                        alpn,
                        http2(http));
        connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());

        server.addConnector(connector);
        ConnectionLimits.install(server);
        return connector;
    }

    /**
     * Returns a connector without TLS and timeouts, because its clients may be stopped in a
     * debugger.
     */
    static CloseAllOnStopConnector plain(Server server) {
        var http = httpConfiguration();
        http.setMaxResponseHeaderSize(HEADER_BYTES);
        var connector =
                new CloseAllOnStopConnector(
                        server,
                        new CompleteChunkConnectionFactory(http),
                        new PriorKnowledgeHttp2Factory(http));
        connector.setIdleTimeout(0);
        return connector;
    }

    private static HTTP2ServerConnectionFactory http2(HttpConfiguration http) {
        var http2 = new TrimmingHttp2ConnectionFactory(http);
        http2.setMaxConcurrentStreams(STREAMS_PER_CONNECTION);
        http2.setRateControlFactory(new WindowRateControl.Factory(CONTROL_FRAMES_PER_SECOND));
        // Disables WebSocket over HTTP/2 (RFC 8441), because streams to kubelets take over the
        // whole connection.
        http2.setConnectProtocolEnabled(false);
        return http2;
    }

    /**
     * Disables Jetty's URI checks, because names may contain any encoded character. The gateway
     * decodes paths itself, as Go does.
     */
    private static HttpConfiguration httpConfiguration() {
        var http = new HttpConfiguration();
        http.setUriCompliance(UriCompliance.UNSAFE);
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(HEADER_BYTES);
        // Looking a bearer token up in a connection's header cache takes longer than parsing it.
        http.setHeaderCacheSize(0);
        return http;
    }

    private static SslContextFactory.Server tlsFactory(SSLContext tls) {
        var factory = new SslContextFactory.Server();
        factory.setSslContext(tls);
        factory.setWantClientAuth(true);
        factory.setSniRequired(false);
        return factory;
    }
}
