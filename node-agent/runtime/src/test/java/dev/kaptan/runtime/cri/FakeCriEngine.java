package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.RuntimeServiceGrpc;
import dev.kaptan.runtime.cri.network.CniSettings;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Serves a test's implementation of the runtime service on a Unix socket. */
final class FakeCriEngine implements AutoCloseable {

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Server server;
    private final CriRuntime runtime;

    FakeCriEngine(Path directory, RuntimeServiceGrpc.RuntimeServiceImplBase service)
            throws IOException {
        var socket = directory.resolve("cri.sock");
        server =
                NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .channelType(NioServerDomainSocketChannel.class)
                        .bossEventLoopGroup(loop)
                        .workerEventLoopGroup(loop)
                        .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                        .addService(service)
                        .build()
                        .start();
        runtime =
                CriRuntime.connect(
                        CriSettings.of(
                                "node", socket, null, directory, new CniSettings.EngineManaged()));
    }

    /** Returns the client of the node {@code node}. */
    CriRuntime runtime() {
        return runtime;
    }

    @Override
    public void close() {
        runtime.close();
        server.shutdownNow();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
