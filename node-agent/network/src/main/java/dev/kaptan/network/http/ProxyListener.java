package dev.kaptan.network.http;

import static java.util.Objects.requireNonNull;

import dev.kaptan.service.RetryingSocketBinder;
import dev.kaptan.service.tls.TlsContexts;

import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.EventExecutor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Accepts the connections or datagrams of one port, on loopback and on the Pod bridge. */
final class ProxyListener {

    private static final List<String> PROTOCOLS =
            List.of(ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1);

    private final Map<EventExecutor, ProxyContext> contexts;
    private final BiConsumer<Channel, ProxyContext> setUp;
    private final ChannelGroup channels;
    private final AbstractBootstrap<?, ?> bootstrap;
    private final int port;
    private final List<RetryingSocketBinder> bridge;

    /**
     * Starts listening.
     *
     * @param setUp adds the handlers to a client's connection, or to a UDP socket
     * @param first the address to listen on; port 0 for any
     * @param bridgeAddresses further addresses, which the host may not have yet
     */
    ProxyListener(
            EventLoopGroup loops,
            Map<EventExecutor, ProxyContext> contexts,
            boolean udp,
            BiConsumer<Channel, ProxyContext> setUp,
            InetSocketAddress first,
            List<String> bridgeAddresses)
            throws IOException {
        this.contexts = contexts;
        this.setUp = setUp;
        this.channels = new DefaultChannelGroup(loops.next(), true);
        this.bootstrap =
                udp
                        ? DatagramRelay.bootstrap(loops)
                                .handler(
                                        ProxyChannels.initializer(
                                                socket -> setUp.accept(socket, contextOf(socket))))
                        : new ServerBootstrap()
                                .group(loops)
                                .channel(NioServerSocketChannel.class)
                                .childHandler(ProxyChannels.initializer(this::accept));
        this.port = ((InetSocketAddress) bind(first).localAddress()).getPort();
        this.bridge =
                bridgeAddresses.stream()
                        .map(each ->
                                RetryingSocketBinder.start(
                                        new InetSocketAddress(each, port),
                                        address -> bind(address)::close))
                        .toList();
    }

    int port() {
        return port;
    }

    private Channel bind(InetSocketAddress address) throws IOException {
        var bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        channels.add(bound.channel());
        return bound.channel();
    }

    private ProxyContext contextOf(Channel channel) {
        return requireNonNull(contexts.get(channel.eventLoop()));
    }

    private void accept(Channel channel) {
        var context = contextOf(channel);
        channels.add(channel);
        if (!context.waiting().admit(channel)) {
            ProxyChannels.close(channel);
            return;
        }
        ProxyChannels.probeWhenIdle(channel);
        setUp.accept(channel, context);
    }

    /** Returns the set-up for HTTPS, or for plain HTTP if there are no certificates. */
    static BiConsumer<Channel, ProxyContext> http(@Nullable SniKeyManager certificates) {
        var tls = certificates == null ? null : TlsContexts.server(certificates);
        return (channel, context) -> {
            if (tls != null) {
                channel.pipeline().addLast(new SslHandler(engine(tls)));
            }
            channel.pipeline().addLast(new HttpVersionDetector(context));
        };
    }

    private static SSLEngine engine(SSLContext tls) {
        var engine = tls.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setHandshakeApplicationProtocolSelector((_, offered) ->
                PROTOCOLS.stream().filter(offered::contains).findFirst().orElse(""));
        return engine;
    }

    void close() {
        bridge.forEach(RetryingSocketBinder::close);
        channels.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
