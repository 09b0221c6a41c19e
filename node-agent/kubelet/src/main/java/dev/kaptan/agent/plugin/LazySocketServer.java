package dev.kaptan.agent.plugin;

import dev.kaptan.service.Cleanups;

import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Listens on a Unix socket, and starts a gRPC server for the first connection. Most nodes never get
 * one, and do not load gRPC and Netty.
 */
public final class LazySocketServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LazySocketServer.class);

    private final Path socket;
    private final Supplier<BindableService> service;
    private final Cleanups opened = new Cleanups();
    private boolean closed;
    private @Nullable UnboundServerChannel server;

    public LazySocketServer(Path socket, Supplier<BindableService> service) {
        this.socket = socket;
        this.service = service;
    }

    /**
     * Removes all sockets from the directory, which makes plugins register again, and listens. A
     * failure is only logged, because a node works without the service.
     */
    public synchronized void listen(Executor threads) {
        if (closed) {
            return;
        }
        try (var path = new ShortSocketPath(socket)) {
            if (isServed(path.address())) {
                throw new IOException("another kubelet uses the directory");
            }
            removeSockets(Files.createDirectories(socket.resolveSibling("")));
            var listener = opened.own(ServerSocketChannel.open(StandardProtocolFamily.UNIX));
            listener.bind(path.address());
            opened.add(() -> Files.deleteIfExists(socket));
            threads.execute(() -> accept(listener, threads));
        } catch (IOException | RuntimeException e) {
            LOG.warn("Failed to listen on {}: {}", socket, e.toString());
        }
    }

    private static boolean isServed(UnixDomainSocketAddress address) {
        try {
            SocketChannel.open(address).close();
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static void removeSockets(Path directory) throws IOException {
        try (var sockets = Files.find(directory, 1, (file, kind) -> kind.isOther())) {
            for (var each : sockets.toList()) {
                Files.deleteIfExists(each);
            }
        }
    }

    private void accept(ServerSocketChannel listener, Executor threads) {
        while (listener.isOpen()) {
            try {
                serve(listener.accept(), threads);
            } catch (ClosedChannelException stopping) {
                return;
            } catch (IOException e) {
                LOG.warn("Failed to accept a connection on {}: {}", socket, e.toString());
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private synchronized void serve(SocketChannel connection, Executor threads) throws IOException {
        if (closed) {
            connection.close();
            return;
        }
        if (server == null) {
            server = UnboundServerChannel.start(socket, service.get(), threads, opened);
        }
        server.serve(connection);
    }

    @Override
    public synchronized void close() {
        closed = true;
        opened.close();
    }
}
