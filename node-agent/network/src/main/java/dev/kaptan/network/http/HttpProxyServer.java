package dev.kaptan.network.http;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Runs HTTP reverse proxies on ephemeral loopback ports. Each port speaks HTTP/1.1 and HTTP/2, or
 * relays TLS, TCP or UDP unread. A request and its connection to the Pod stay on one event loop, so
 * relaying needs no locks. Thread-safe.
 */
public final class HttpProxyServer implements AutoCloseable {

    /**
     * The timeout between two chunks of a request body, equal to nginx's {@code
     * client_body_timeout}.
     */
    private static final Duration CLIENT_BODY_TIMEOUT = Duration.ofSeconds(60);

    private static final int THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());
    private static final int STOP_SECONDS = 5;

    private static final HttpRouter NO_HTTP =
            _ -> {
                throw new IllegalStateException("the port does not serve HTTP");
            };

    private final BackendSelector backendSelector;
    private final Duration bodyTimeout;
    private final ChannelBudget budget;
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(
                    THREADS, new DefaultThreadFactory("proxy", true), NioIoHandler.newFactory());
    private final Map<EventExecutor, BackendPool> pools = new HashMap<>();
    private final Map<Integer, ProxyListener> open = new ConcurrentHashMap<>();
    private final Map<Integer, ProxyListener> openUdp = new ConcurrentHashMap<>();
    private volatile List<String> bridgeAddresses = List.of();

    /**
     * Creates the proxy.
     *
     * @param backendSelector selects the backend Pods
     * @param policyCheck checks NetworkPolicies for each request
     */
    public HttpProxyServer(BackendSelector backendSelector, NetworkPolicyCheck policyCheck) {
        this(
                backendSelector,
                policyCheck,
                CLIENT_BODY_TIMEOUT,
                ExternalNameResolver.SYSTEM,
                ChannelBudget.PROCESS);
    }

    /**
     * Creates the proxy with custom parts.
     *
     * @param bodyTimeout how long a client may pause while sending a body
     */
    HttpProxyServer(
            BackendSelector backendSelector,
            NetworkPolicyCheck policyCheck,
            Duration bodyTimeout,
            ExternalNameResolver resolver,
            ChannelBudget budget) {
        this.budget = budget;
        this.backendSelector = backendSelector.allowedBy(policyCheck);
        this.bodyTimeout = bodyTimeout;
        var connector = new BackendConnector(resolver.allowedBy(policyCheck), budget);
        loops.forEach(loop -> pools.put(loop, new BackendPool((EventLoop) loop, connector)));
    }

    /**
     * Sets additional listen addresses, which Pods can reach, for servers opened after this call.
     */
    public HttpProxyServer listeningAt(List<String> addresses) {
        bridgeAddresses = List.copyOf(addresses);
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
        return listen(router, certificates != null, false, ProxyListener.http(certificates));
    }

    /**
     * Starts an HTTPS server that relays the connections for some server names unread.
     *
     * @param passthrough returns the current router for those, or null if there are none
     */
    public int open(
            HttpRouter router,
            SniKeyManager certificates,
            Supplier<@Nullable StreamRouter> passthrough) {
        var https = ProxyListener.http(certificates);
        return listen(
                router,
                true,
                false,
                (channel, context) -> {
                    var streams = passthrough.get();
                    if (streams == null) {
                        https.accept(channel, context);
                        return;
                    }
                    channel.pipeline()
                            .addLast(
                                    new ServerNameDecoder(name -> {
                                        var backend = streams.route(name, clientOf(channel));
                                        if (backend == null) {
                                            https.accept(channel, context);
                                        } else {
                                            StreamConnector.install(channel, context, backend);
                                        }
                                    }));
                });
    }

    /** Starts a server that relays TLS connections by their server name, and returns its port. */
    public int openPassthrough(StreamRouter router) {
        return listen(
                NO_HTTP,
                true,
                false,
                (channel, context) ->
                        channel.pipeline()
                                .addLast(
                                        new ServerNameDecoder(name ->
                                                StreamConnector.install(
                                                        channel,
                                                        context,
                                                        router.route(name, clientOf(channel))))));
    }

    /** Starts a server that relays TCP connections, and returns its port. */
    public int openTcp(StreamRouter router) {
        return listen(NO_HTTP, false, false, relaying(false, router));
    }

    /** Starts a server that relays UDP datagrams, and returns its port. */
    public int openUdp(StreamRouter router) {
        return listen(NO_HTTP, false, true, relaying(true, router));
    }

    /**
     * Like {@link #openTcp} or {@link #openUdp}, at a given address. Returns what stops the server.
     */
    Runnable openAt(InetSocketAddress address, boolean udp, StreamRouter router)
            throws IOException {
        return new ProxyListener(
                        loops,
                        contexts(NO_HTTP, false),
                        udp,
                        relaying(udp, router),
                        address,
                        List.of())
                ::close;
    }

    private static BiConsumer<Channel, ProxyContext> relaying(boolean udp, StreamRouter router) {
        return udp
                ? (socket, context) ->
                        socket.pipeline().addLast(new DatagramRelay(socket, context, router))
                : (channel, context) ->
                        StreamConnector.install(
                                channel, context, router.route("", clientOf(channel)));
    }

    private static InetAddress clientOf(Channel channel) {
        return ((InetSocketAddress) channel.remoteAddress()).getAddress();
    }

    private Map<EventExecutor, ProxyContext> contexts(HttpRouter router, boolean secure) {
        var contexts = new HashMap<EventExecutor, ProxyContext>();
        pools.forEach((loop, pool) -> {
            var waiting = new WaitingClients(loop, budget);
            contexts.put(
                    loop,
                    new ProxyContext(
                            router, secure, backendSelector, pool, waiting, budget, bodyTimeout));
        });
        return contexts;
    }

    private int listen(
            HttpRouter router,
            boolean secure,
            boolean udp,
            BiConsumer<Channel, ProxyContext> setUp) {
        try {
            var listener =
                    new ProxyListener(
                            loops,
                            contexts(router, secure),
                            udp,
                            setUp,
                            new InetSocketAddress("127.0.0.1", 0),
                            bridgeAddresses);
            (udp ? openUdp : open).put(listener.port(), listener);
            return listener.port();
        } catch (IOException e) {
            throw new IllegalStateException("the HTTP proxy failed to listen", e);
        }
    }

    /** Stops the server on a TCP port, and closes its connections. */
    public void close(int port) {
        stop(open.remove(port));
    }

    /** Stops the server on a UDP port, and ends its flows. */
    public void closeUdp(int port) {
        stop(openUdp.remove(port));
    }

    private static void stop(@Nullable ProxyListener listener) {
        if (listener != null) {
            listener.close();
        }
    }

    @Override
    public void close() {
        open.keySet().forEach(this::close);
        openUdp.keySet().forEach(this::closeUdp);
        loops.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(STOP_SECONDS, TimeUnit.SECONDS);
    }
}
