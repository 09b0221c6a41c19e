package dev.kaptan.network.http;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.kaptan.network.route.PodNetworkMode;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.util.ReferenceCountUtil;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Relays the datagrams of one UDP socket. Each client address and port is a flow with a socket of
 * its own to one Pod. Confined to the socket's event loop.
 */
final class DatagramRelay extends SimpleChannelInboundHandler<DatagramPacket> {
    private static final Logger LOG = LoggerFactory.getLogger(DatagramRelay.class);
    private static final int MAX_DATAGRAM_BYTES = 65_535;

    /** The limit on flows. Above it, or above the budget for flows, a new one replaces another. */
    private static final int MAX_FLOWS = 1024;

    /** The flows that a socket may have even if other sockets have used up the budget for flows. */
    private static final int MIN_FLOWS = 4;

    /** Linux's {@code nf_conntrack_udp_timeout_stream}. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(120);

    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Channel socket;
    private final ProxyContext context;
    private final StreamRouter router;
    private final Alarm sweeper;
    private final SequencedMap<InetSocketAddress, Flow> flows =
            new LinkedHashMap<>(16, 0.75f, true);

    DatagramRelay(Channel socket, ProxyContext context, StreamRouter router) {
        super(DatagramPacket.class);
        this.socket = socket;
        this.context = context;
        this.router = router;
        this.sweeper = new Alarm(socket.eventLoop(), this::sweep);
    }

    static Bootstrap bootstrap(EventLoopGroup loops) {
        ChannelFactory<Channel> sockets = NioDatagramChannel::new;
        return new Bootstrap()
                .group(loops)
                .channelFactory(sockets)
                .disableResolver()
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(MAX_DATAGRAM_BYTES));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket packet) {
        var known = flows.get(packet.sender());
        var flow = known == null ? open(packet.sender()) : known;
        if (flow != null) {
            flow.send(packet.content().retain());
        }
    }

    private @Nullable Flow open(InetSocketAddress client) {
        var backend = router.route("", client.getAddress());
        var endpoint = backend == null ? null : context.backends().choose(backend, List.of());
        if (backend == null || endpoint == null || !context.budget().admits(endpoint)) {
            return null;
        }
        if (endpoint.port() == PodNetworkMode.VXLAN_PORT) {
            return null; // other hosts would take the datagrams for this host's tunnel traffic
        }
        if (flows.size() >= (context.budget().admitsFlow() ? MAX_FLOWS : MIN_FLOWS)) {
            closeFlowOfBusiestClient();
        }
        var flow = new Flow(client, backend, endpoint);
        flows.put(client, flow);
        sweeper.ringWithin(SWEEP_NANOS);
        return flow;
    }

    /** Closes the least recently used flow of the address that has the most. */
    private void closeFlowOfBusiestClient() {
        var counts =
                flows.keySet().stream()
                        .collect(groupingBy(InetSocketAddress::getAddress, counting()));
        Long most = Collections.max(counts.values());
        flows.values().stream()
                .filter(flow -> most.equals(counts.get(flow.client.getAddress())))
                .findFirst()
                .ifPresent(Flow::close);
    }

    /** UDP has no end, so a flow would otherwise stay with a Pod or a route that is gone. */
    private void sweep() {
        List.copyOf(flows.values()).stream().filter(Flow::isStale).forEach(Flow::close);
        if (!flows.isEmpty()) {
            sweeper.ringWithin(SWEEP_NANOS);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        sweeper.cancel();
        List.copyOf(flows.values()).forEach(Flow::close);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("failed to relay a datagram", cause);
    }

    /** Drops the datagram if the socket's buffer is full. */
    private static void write(Channel channel, Object datagram) {
        if (channel.isWritable()) {
            ProxyChannels.write(channel, datagram);
            channel.flush();
        } else {
            ReferenceCountUtil.release(datagram);
        }
    }

    private final class Flow extends SimpleChannelInboundHandler<DatagramPacket> {
        private final InetSocketAddress client;
        private final ServiceBackend backend;
        private final BackendEndpoint endpoint;
        private final ChannelFuture connected;
        private long lastUsed = System.nanoTime();

        Flow(InetSocketAddress client, ServiceBackend backend, BackendEndpoint endpoint) {
            super(DatagramPacket.class);
            this.client = client;
            this.backend = backend;
            this.endpoint = endpoint;
            this.connected =
                    bootstrap(socket.eventLoop())
                            .handler(this)
                            .connect(new InetSocketAddress(endpoint.address(), endpoint.port()));
            ProxyChannels.whenDone(
                    connected,
                    () -> {
                        if (connected.isSuccess()) {
                            context.budget().trackFlow(connected.channel());
                        }
                    });
        }

        void send(ByteBuf datagram) {
            lastUsed = System.nanoTime();
            ProxyChannels.whenDone(
                    connected,
                    () -> {
                        if (connected.isSuccess()) {
                            write(connected.channel(), datagram);
                        } else {
                            datagram.release();
                        }
                    });
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket reply) {
            lastUsed = System.nanoTime();
            write(socket, new DatagramPacket(reply.content().retain(), client));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            close();
        }

        boolean isStale() {
            var current = context.backends().choose(backend.preferring(endpoint.id()), List.of());
            return System.nanoTime() - lastUsed > IDLE_NANOS
                    || !connected.channel().isOpen()
                    || !router.keeps(backend)
                    || current == null
                    || current.id() != endpoint.id();
        }

        void close() {
            flows.remove(client, this);
            if (connected.channel().isRegistered()) {
                ProxyChannels.close(connected.channel());
            }
        }
    }
}
