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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Calls services behind unix sockets. Each call has a connection of its own: plug-ins go and come
 * back at any time.
 */
public final class PluginSocketClient implements AutoCloseable {

    /** The kernel takes no longer path of a socket (sockaddr_un). */
    private static final int LONGEST = 107;

    private @Nullable EventLoopGroup loop;

    /**
     * @param within how long the answer may take
     * @throws DriverException in the words of whatever refused or did not answer
     */
    public <S extends AbstractStub<S>, T> T call(
            Path socket, Duration within, Function<Channel, S> service, Function<S, T> call)
            throws IOException {
        var link = isTooLong(socket) ? link(socket) : null;
        var channel = channel(link == null ? socket : link);
        try {
            return call.apply(
                    service.apply(channel)
                            .withDeadlineAfter(within.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw DriverException.of(e.getStatus());
        } finally {
            channel.shutdownNow();
            remove(link);
        }
    }

    private static boolean isTooLong(Path socket) {
        return socket.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST;
    }

    private static Path link(Path socket) throws IOException {
        return Files.createSymbolicLink(
                Files.createTempDirectory("kaptan-plugin").resolve("socket"), socket);
    }

    private static void remove(@Nullable Path link) throws IOException {
        if (link != null) {
            Files.delete(link);
            Files.delete(link.resolveSibling(""));
        }
    }

    private ManagedChannel channel(Path socket) {
        return NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .eventLoopGroup(loop())
                .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                .withOption(ChannelOption.SO_KEEPALIVE, null) // gRPC's, for TCP alone
                .overrideAuthority("localhost") // Go's servers refuse a path
                .usePlaintext()
                .build();
    }

    /** Most nodes never have a driver. */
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
