package dev.kaptan.state.grpc;

import dev.kaptan.service.Cleanups;

import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * A bound port whose gRPC server starts with the first connection, which waits in the backlog until
 * then. Loading Netty and gRPC would slow the start of a cluster that never uses them.
 */
final class LazyPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LazyPort.class);
    private static final int BACKLOG = 1024;

    /** Adds the services to a builder, and starts the server. */
    interface ServerStarter {
        void start(NettyServerBuilder builder) throws IOException;
    }

    private final ServerSocketChannel channel;
    private final Selector selector;
    private final Cleanups opened = new Cleanups();
    private boolean closed;

    /**
     * @throws IOException caused by a {@link java.net.BindException} if the port is in use
     */
    LazyPort(InetSocketAddress address) throws IOException {
        try {
            channel = opened.own(ServerSocketChannel.open());
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, BACKLOG);
            selector = opened.own(Selector.open());
            channel.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        } catch (IOException e) {
            opened.close();
            throw new IOException("cannot listen on " + address, e);
        }
    }

    int port() {
        return channel.socket().getLocalPort();
    }

    /** Returns at once. The starter runs at most once, and never after {@link #stopWaiting}. */
    void onFirstConnection(ServerStarter starter) {
        Thread.ofPlatform().daemon().name("etcd-endpoint-start").start(() -> await(starter));
    }

    private void await(ServerStarter starter) {
        try {
            while (selector.select() == 0) {
                // woken without a connection
            }
            start(starter);
        } catch (ClosedSelectorException stopped) {
            LOG.debug("no client has used the etcd endpoint");
        } catch (IOException | RuntimeException e) {
            LOG.error("the etcd endpoint did not start", e);
            close();
        }
    }

    private synchronized void start(ServerStarter starter) throws IOException {
        if (!closed) {
            selector.close();
            starter.start(BoundChannel.builder(channel, opened));
        }
    }

    /** Waits for a start that is in progress, and prevents any other. */
    synchronized void stopWaiting() {
        closed = true;
    }

    /** Closes the port, and stops the server's threads. */
    @Override
    public void close() {
        stopWaiting();
        opened.close();
    }

    /** Netty's view of a socket that is already bound. */
    private static final class BoundChannel extends NioServerSocketChannel {

        private BoundChannel(ServerSocketChannel channel) {
            super(channel);
        }

        static NettyServerBuilder builder(ServerSocketChannel channel, Cleanups opened)
                throws IOException {
            var loops =
                    new MultiThreadIoEventLoopGroup(
                            new DefaultThreadFactory("etcd-endpoint", true),
                            NioIoHandler.newFactory());
            opened.add(() ->
                    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).await(2, TimeUnit.SECONDS));
            return NettyServerBuilder.forAddress(channel.getLocalAddress())
                    .channelFactory(() -> new BoundChannel(channel))
                    .bossEventLoopGroup(loops)
                    .workerEventLoopGroup(loops);
        }

        @Override
        protected void doBind(SocketAddress address) {}
    }
}
