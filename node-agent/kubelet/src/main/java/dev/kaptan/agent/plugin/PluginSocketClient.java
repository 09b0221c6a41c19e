package dev.kaptan.agent.plugin;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Calls gRPC services on Unix sockets. Each call uses its own connection, because plugins can
 * restart at any time.
 */
public final class PluginSocketClient implements AutoCloseable {

    private @Nullable EventLoopGroup loop;

    /**
     * Makes one gRPC call over a Unix socket.
     *
     * @param timeout the timeout for the response
     * @throws PluginDriverException with the error message if the call fails or times out
     */
    public <S extends AbstractStub<S>, T> T call(
            Path socket, Duration timeout, Function<Channel, S> service, Function<S, T> call)
            throws IOException {
        var path = new ShortSocketPath(socket);
        var channel = channel(path.address());
        try (path) {
            return call.apply(
                    service.apply(channel)
                            .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw PluginDriverException.of(e.getStatus());
        } finally {
            channel.shutdownNow();
        }
    }

    private ManagedChannel channel(UnixDomainSocketAddress address) {
        return NettyChannelBuilder.forAddress(address)
                .eventLoopGroup(loop())
                .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                .withOption(
                        ChannelOption.SO_KEEPALIVE,
                        null) // gRPC's default, which applies only to TCP
                .overrideAuthority("localhost") // Go servers reject a path as the authority
                .usePlaintext()
                .build();
    }

    /** Returns the event loop, creating it on first use because most nodes never have a driver. */
    private synchronized EventLoopGroup loop() {
        if (loop == null) {
            loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        }
        return loop;
    }

    @Override
    public synchronized void close() {
        if (loop != null) {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
