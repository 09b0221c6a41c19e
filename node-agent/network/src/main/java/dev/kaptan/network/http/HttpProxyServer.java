package dev.kaptan.network.http;

import dev.kaptan.service.http.CloseAllOnStopConnector;
import dev.kaptan.service.http.CompleteChunkConnectionFactory;
import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.http.SecondaryAddressListener;
import dev.kaptan.service.http.SlowHeaderReaper;
import dev.kaptan.service.http.TcpKeepAlive;

import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.ProxyAuthenticationProtocolHandler;
import org.eclipse.jetty.client.RedirectProtocolHandler;
import org.eclipse.jetty.client.WWWAuthenticationProtocolHandler;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.jspecify.annotations.Nullable;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * Runs HTTP servers on ephemeral loopback ports, with one shared client for requests to Pods.
 * Thread-safe.
 */
public final class HttpProxyServer implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** The idle timeout for a Pod's response and for pooled connections. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

    /**
     * The timeout between two chunks of a request body, equal to nginx's {@code
     * client_body_timeout}.
     */
    private static final Duration CLIENT_BODY_TIMEOUT = Duration.ofSeconds(60);

    /**
     * The limit on idle client connections per port. It protects the API server, which may share
     * this JVM.
     */
    static final int MAX_IDLE_CONNECTIONS = 2_000;

    private static final int MAX_CONNECTIONS_PER_POD = 512;
    private static final int MAX_QUEUED_PER_POD = 1024;
    private static final int MAX_HEADER_BYTES = 32 * 1024;

    private final BackendSelector backendSelector;
    private final NetworkPolicyCheck policyCheck;
    private final Duration bodyTimeout;
    private volatile @Nullable String bridgeAddress;
    private final ThreadPool threads = RequestThreadPools.unbounded("proxy");
    private final HttpClient client = new HttpClient();

    /** The running servers by port. */
    private final Map<Integer, Server> open = new ConcurrentHashMap<>();

    /**
     * Creates the proxy.
     *
     * @param backendSelector selects the backend Pods
     * @param policyCheck checks NetworkPolicies for each request
     */
    public HttpProxyServer(BackendSelector backendSelector, NetworkPolicyCheck policyCheck) {
        this(backendSelector, policyCheck, CLIENT_BODY_TIMEOUT);
    }

    /**
     * Creates the proxy with a custom limit on how long a client may pause while sending a body.
     */
    HttpProxyServer(
            BackendSelector backendSelector, NetworkPolicyCheck policyCheck, Duration bodyTimeout) {
        this.backendSelector = backendSelector;
        this.policyCheck = policyCheck;
        this.bodyTimeout = bodyTimeout;
        prepareClient();
        try {
            LifeCycle.start(threads);
            client.start();
        } catch (Exception e) {
            close();
            throw new IllegalStateException("failed to start the HTTP proxy", e);
        }
        client.getContentDecoderFactories().clear();
        var handlers = client.getProtocolHandlers();
        handlers.remove(WWWAuthenticationProtocolHandler.NAME);
        handlers.remove(ProxyAuthenticationProtocolHandler.NAME);
        handlers.remove(RedirectProtocolHandler.NAME);
    }

    /**
     * Sets an additional listen address, which Pods can reach, for servers opened after this call.
     */
    public HttpProxyServer listeningAt(String address) {
        bridgeAddress = address;
        return this;
    }

    /**
     * Starts a server for the router.
     *
     * @param certificates the certificates for HTTPS, or null for plain HTTP
     * @return the port
     * @throws IllegalStateException if it cannot listen
     */
    public int open(HttpRouter router, @Nullable SniKeyManager certificates) {
        var server = new Server(threads);
        var connector = connector(server, certificates);
        var bridge = bridgeAddress;
        if (bridge != null) {
            SecondaryAddressListener.add(connector, bridge);
        }
        server.setHandler(
                new ReverseProxy(router, backendSelector, policyCheck, client, bodyTimeout));
        TcpKeepAlive.install(server);
        try {
            server.start();
        } catch (Exception e) {
            stop(server);
            throw new IllegalStateException("the HTTP proxy failed to listen", e);
        }
        open.put(connector.getLocalPort(), server);
        return connector.getLocalPort();
    }

    /** Stops the server that {@link #open} started on this port. */
    public void close(int port) {
        var server = open.remove(port);
        if (server != null) {
            stop(server);
        }
    }

    private static CloseAllOnStopConnector connector(
            Server server, @Nullable SniKeyManager certificates) {
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setSendDateHeader(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        http.setResponseHeaderSize(MAX_HEADER_BYTES);
        http.setHttpCompliance(HttpCompliance.RFC7230);
        // Accept any URI: the proxy forwards it unchanged, and the backend Pod validates it.
        http.setUriCompliance(UriCompliance.UNSAFE);
        if (certificates != null) {
            http.addCustomizer(new SecureRequestCustomizer(false));
        }
        var plain = new CompleteChunkConnectionFactory(http);
        var connector =
                certificates == null
                        ? new CloseAllOnStopConnector(server, plain)
                        : new CloseAllOnStopConnector(
                                server,
                                AbstractConnectionFactory.getFactories(tls(certificates), plain));
        connector.setHost("127.0.0.1");
        connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());
        connector.addBean(
                new SlowHeaderReaper(
                        connector, SlowHeaderReaper.READ_HEADER_TIMEOUT, MAX_IDLE_CONNECTIONS));
        server.addConnector(connector);
        return connector;
    }

    private static SslContextFactory.Server tls(SniKeyManager certificates) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {certificates}, null, null);
            var factory = new SslContextFactory.Server();
            factory.setSslContext(context);
            return factory;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is unavailable in this JDK", e);
        }
    }

    /** Makes the client transparent: no redirects, content decoding or cookie storage. */
    private void prepareClient() {
        client.setExecutor(threads);
        client.setFollowRedirects(false);
        client.setUserAgentField(null);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        client.setConnectTimeout(CONNECT_TIMEOUT.toMillis());
        client.setIdleTimeout(IDLE_TIMEOUT.toMillis());
        client.setDestinationIdleTimeout(IDLE_TIMEOUT.toMillis());
        client.setMaxConnectionsPerDestination(MAX_CONNECTIONS_PER_POD);
        client.setMaxRequestsQueuedPerDestination(MAX_QUEUED_PER_POD);
        client.setMaxResponseHeadersSize(MAX_HEADER_BYTES);
        client.setRequestBufferSize(MAX_HEADER_BYTES);
    }

    @Override
    public void close() {
        open.keySet().forEach(this::close);
        stop(client);
        stop(threads);
    }

    private static void stop(Object part) {
        try {
            LifeCycle.stop(part);
        } catch (RuntimeException e) {
            throw new IllegalStateException("failed to stop the HTTP proxy", e);
        }
    }
}
