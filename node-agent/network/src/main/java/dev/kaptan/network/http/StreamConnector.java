package dev.kaptan.network.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Connects a client's stream to a Pod, and holds what the client sends until then. */
final class StreamConnector extends ChannelInboundHandlerAdapter {
    private static final int MAX_ATTEMPTS = 3;

    private final Channel client;
    private final ProxyContext context;
    private final ServiceBackend backend;
    private final Queue<Object> received = new ArrayDeque<>();
    private final List<BackendEndpoint> tried = new ArrayList<>();

    private StreamConnector(Channel client, ProxyContext context, ServiceBackend backend) {
        this.client = client;
        this.context = context;
        this.backend = backend;
    }

    /** Relays the connection, or closes it if there is no backend or no Pod can be reached. */
    static void install(Channel client, ProxyContext context, @Nullable ServiceBackend backend) {
        if (backend == null) {
            ProxyChannels.close(client);
            return;
        }
        context.waiting().remove(client);
        client.config().setAutoRead(false).setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        var connector = new StreamConnector(client, context, backend);
        client.pipeline().addLast(connector);
        connector.connect();
    }

    private void connect() {
        var endpoint =
                client.isOpen() && tried.size() < MAX_ATTEMPTS
                        ? context.backends().choose(backend, tried)
                        : null;
        if (endpoint == null || !context.budget().admits(endpoint)) {
            ProxyChannels.close(client);
            return;
        }
        tried.add(endpoint);
        var connecting = context.pool().connect(endpoint);
        ProxyChannels.whenDone(
                connecting,
                () -> {
                    if (!connecting.isSuccess()) {
                        connect();
                    } else if (client.isOpen()) {
                        join(connecting.getNow(), endpoint);
                    } else {
                        ProxyChannels.close(connecting.getNow());
                    }
                });
    }

    private void join(Channel pod, BackendEndpoint endpoint) {
        endpoint.activeRequests().incrementAndGet();
        ProxyChannels.whenDone(pod.closeFuture(), endpoint.activeRequests()::decrementAndGet);
        ByteRelay.install(pod, client);
        ByteRelay.install(client, pod);
        client.config().setAutoRead(true);
        while (!received.isEmpty()) {
            ProxyChannels.write(pod, received.remove());
        }
        pod.flush();
        client.pipeline().remove(this);
        if (((DuplexChannel) client).isInputShutdown()) {
            client.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        received.add(bytes);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        received.forEach(ReferenceCountUtil::release);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ProxyChannels.close(client, cause);
    }
}
