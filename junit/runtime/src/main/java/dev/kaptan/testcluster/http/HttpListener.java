package dev.kaptan.testcluster.http;

import dev.kaptan.service.http.CloseAllOnStopConnector;

import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;

import javax.net.ssl.SSLContext;

/**
 * A port of the JVM's Jetty server. It accepts connections at once and serves them once started.
 */
public final class HttpListener implements AutoCloseable {

    private static final int BACKLOG = 1024;
    private static final int MAX_THREADS = 2000;
    private static final int MIN_THREADS = 2;
    private static final int THREAD_IDLE_MILLIS = 2000;
    private static final int MAX_HEADER_BYTES = 1 << 20;

    /** Shared, so that a further cluster only adds a connector. Its threads are daemons. */
    private static final Server SERVER = startServer();

    private final CloseAllOnStopConnector connector;

    private static Server startServer() {
        var threads = new QueuedThreadPool(MAX_THREADS, MIN_THREADS, THREAD_IDLE_MILLIS);
        threads.setName("kaptan-http");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        var server =
                new Server(
                        threads, new ScheduledExecutorScheduler("kaptan-http-timers", true), null);
        server.setHandler(
                new Handler.Abstract.NonBlocking() {
                    @Override
                    public boolean handle(Request request, Response response, Callback callback) {
                        var connector = request.getConnectionMetaData().getConnector();
                        new HttpExchange(request, response, callback)
                                .dispatch(
                                        connector.getBean(RequestRouter.class),
                                        connector.getBean(LoopbackGuard.class));
                        return true;
                    }
                });
        LifeCycle.start(server);
        return server;
    }

    /**
     * Binds a port.
     *
     * @param tls null for plain HTTP, which only those who know {@link #url} can use; otherwise
     *     clients may present a certificate
     * @throws UncheckedIOException if the port is in use
     */
    public HttpListener(InetSocketAddress address, @Nullable SSLContext tls) {
        connector = new CloseAllOnStopConnector(SERVER, protocols(tls));
        connector.setHost(address.getHostString());
        connector.setPort(address.getPort());
        connector.setAcceptQueueSize(BACKLOG);
        connector.setIdleTimeout(0);
        if (tls == null) {
            connector.addBean(new LoopbackGuard(), false);
        }
        try {
            connector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot listen on " + address.getHostString() + ":" + address.getPort(), e);
        }
    }

    /** Binds a free loopback port for plain HTTP. */
    public static HttpListener onLoopback() {
        return new HttpListener(new InetSocketAddress("127.0.0.1", 0), null);
    }

    private static ConnectionFactory[] protocols(@Nullable SSLContext tls) {
        var config = new HttpConfiguration();
        config.setSendServerVersion(false);
        config.setRequestHeaderSize(MAX_HEADER_BYTES);
        config.setMaxResponseHeaderSize(MAX_HEADER_BYTES);
        var http = new HttpConnectionFactory(config);
        if (tls == null) {
            return new ConnectionFactory[] {http};
        }
        config.addCustomizer(new SecureRequestCustomizer(false));
        var ssl = new SslContextFactory.Server();
        ssl.setSslContext(tls);
        ssl.setWantClientAuth(true);
        return new ConnectionFactory[] {new SslConnectionFactory(ssl, http.getProtocol()), http};
    }

    /** Returns the base URL. That of a plain port contains the port's credential. */
    public String url() {
        var guard = connector.getBean(LoopbackGuard.class);
        var authority = connector.getHost() + ":" + port();
        return guard == null ? "https://" + authority : "http://" + authority + guard.prefix();
    }

    public int port() {
        return connector.getLocalPort();
    }

    public void start(RequestRouter router) {
        connector.addBean(router, false);
        LifeCycle.start(connector);
    }

    /** Closes the port and its connections. */
    @Override
    public void close() {
        LifeCycle.stop(connector);
        connector.close();
    }
}
