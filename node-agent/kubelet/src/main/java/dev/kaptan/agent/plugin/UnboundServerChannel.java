package dev.kaptan.agent.plugin;

import dev.kaptan.service.Cleanups;

import io.grpc.BindableService;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Passes accepted connections to a gRPC server. Netty's own channel for Unix sockets cannot adopt a
 * socket that is already bound.
 */
final class UnboundServerChannel extends AbstractServerChannel {
    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final SocketAddress address;
    private volatile boolean open = true;

    private UnboundServerChannel(SocketAddress address) {
        this.address = address;
    }

    /**
     * @param stop receives the actions that stop the server
     */
    static UnboundServerChannel start(
            Path socket, BindableService service, Executor threads, Cleanups stop)
            throws IOException {
        var channel = new UnboundServerChannel(UnixDomainSocketAddress.of(socket));
        var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        stop.add(() -> loop.shutdownGracefully(0, 1, TimeUnit.SECONDS));
        var server =
                NettyServerBuilder.forAddress(channel.address)
                        .channelFactory(() -> channel)
                        .bossEventLoopGroup(loop)
                        .workerEventLoopGroup(loop)
                        .withChildOption(ChannelOption.SO_KEEPALIVE, null) // applies only to TCP
                        .executor(threads)
                        .addService(service)
                        .build()
                        .start();
        stop.add(() -> server.shutdownNow().awaitTermination(1, TimeUnit.SECONDS));
        return channel;
    }

    void serve(SocketChannel connection) {
        pipeline().fireChannelRead(new NioDomainSocketChannel(this, connection));
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return address;
    }

    @Override
    protected void doBind(SocketAddress local) {}

    @Override
    protected void doBeginRead() {}

    @Override
    protected void doClose() {
        open = false;
    }
}
