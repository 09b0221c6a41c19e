package dev.kaptan.network.http;

import dev.kaptan.service.http.CleanShutdownConnector;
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
 * HTTP servers on free ports of the loopback address, and the one client by which they reach Pods.
 * Thread-safe.
 */
public final class HttpProxyServer implements AutoCloseable {

    private static final Duration CONNECT = Duration.ofSeconds(3);

    /** How long a Pod may be silent while it answers; also how long a connection is kept. */
    private static final Duration SILENCE = Duration.ofMinutes(10);

    /** Between two parts of a client's body; nginx's {@code client_body_timeout} is the same. */
    private static final Duration BODY_SILENCE = Duration.ofSeconds(60);

    /** Connections at one port that may wait for a request; the JVM may serve the API as well. */
    static final int MOST_WAITING = 2_000;

    private static final int CONNECTIONS_TO_ONE_POD = 512;
    private static final int WAITING_FOR_ONE_POD = 1024;
    private static final int LONGEST_HEADERS = 32 * 1024;

    private final BackendSelector servers;
    private final NetworkPolicyCheck guard;
    private final Duration bodySilence;
    private volatile @Nullable String bridgeAddress;
    private final ThreadPool threads = RequestThreadPools.unbounded("proxy");
    private final HttpClient client = new HttpClient();

    /** By their ports. */
    private final Map<Integer, Server> open = new ConcurrentHashMap<>();

    /**
     * @param servers finds the Pods
     * @param guard lets requests through to them
     */
    public HttpProxyServer(BackendSelector servers, NetworkPolicyCheck guard) {
        this(servers, guard, BODY_SILENCE);
    }

    /**
     * @param bodySilence for which a client may pause while it sends a body
     */
    HttpProxyServer(BackendSelector servers, NetworkPolicyCheck guard, Duration bodySilence) {
        this.servers = servers;
        this.guard = guard;
        this.bodySilence = bodySilence;
        prepareClient();
        try {
            LifeCycle.start(threads);
            client.start();
        } catch (Exception e) {
            close();
            throw new IllegalStateException("the HTTP proxy does not start", e);
        }
        client.getContentDecoderFactories().clear();
        var handlers = client.getProtocolHandlers();
        handlers.remove(WWWAuthenticationProtocolHandler.NAME);
        handlers.remove(ProxyAuthenticationProtocolHandler.NAME);
        handlers.remove(RedirectProtocolHandler.NAME);
    }

    /**
     * Servers that are opened from now on also listen at this IP address, where Pods reach them.
     */
    public HttpProxyServer listeningAt(String address) {
        bridgeAddress = address;
        return this;
    }

    /**
     * Begins to serve.
     *
     * @param certificates for HTTPS; null for plain HTTP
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
        server.setHandler(new ReverseProxy(router, servers, guard, client, bodySilence));
        TcpKeepAlive.of(server);
        try {
            server.start();
        } catch (Exception e) {
            stop(server);
            throw new IllegalStateException("the HTTP proxy does not listen", e);
        }
        open.put(connector.getLocalPort(), server);
        return connector.getLocalPort();
    }

    /** Ends what {@link #open} began. */
    public void close(int port) {
        var server = open.remove(port);
        if (server != null) {
            stop(server);
        }
    }

    private static CleanShutdownConnector connector(
            Server server, @Nullable SniKeyManager certificates) {
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setSendDateHeader(false);
        http.setRequestHeaderSize(LONGEST_HEADERS);
        http.setResponseHeaderSize(LONGEST_HEADERS);
        http.setHttpCompliance(HttpCompliance.RFC7230);
        http.setUriCompliance(UriCompliance.UNSAFE); // the Pod judges them, and gets them unchanged
        if (certificates != null) {
            http.addCustomizer(new SecureRequestCustomizer(false));
        }
        var plain = new CompleteChunkConnectionFactory(http);
        var connector =
                certificates == null
                        ? new CleanShutdownConnector(server, plain)
                        : new CleanShutdownConnector(
                                server,
                                AbstractConnectionFactory.getFactories(tls(certificates), plain));
        connector.setHost("127.0.0.1");
        connector.setIdleTimeout(SILENCE.toMillis());
        connector.addBean(
                new SlowHeaderReaper(connector, SlowHeaderReaper.LONGEST, MOST_WAITING));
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
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    /** It changes nothing on the way: no redirects, no decoding, no cookies of its own. */
    private void prepareClient() {
        client.setExecutor(threads);
        client.setFollowRedirects(false);
        client.setUserAgentField(null);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        client.setConnectTimeout(CONNECT.toMillis());
        client.setIdleTimeout(SILENCE.toMillis());
        client.setDestinationIdleTimeout(SILENCE.toMillis());
        client.setMaxConnectionsPerDestination(CONNECTIONS_TO_ONE_POD);
        client.setMaxRequestsQueuedPerDestination(WAITING_FOR_ONE_POD);
        client.setMaxResponseHeadersSize(LONGEST_HEADERS);
        client.setRequestBufferSize(LONGEST_HEADERS);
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
            throw new IllegalStateException("the HTTP proxy does not stop", e);
        }
    }
}
