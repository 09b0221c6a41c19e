package dev.kaptan.linux;

import dev.kaptan.linux.NodeNamespace.SocketOpener;

import java.io.IOException;
import java.nio.channels.NetworkChannel;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Opens sockets in one network namespace, on a thread that stays there. Without root, a thread
 * cannot return to the host's namespace, and it may start carriers of virtual threads. A process
 * with such a thread must therefore open the sockets of both namespaces in this way.
 */
public final class NamespaceSockets implements AutoCloseable {
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("namespace-sockets").factory());

    private NamespaceSockets() {}

    /** Uses the namespace of the calling platform thread. */
    public static NamespaceSockets ofThisThread() throws IOException {
        var sockets = new NamespaceSockets();
        sockets.call(() -> true); // starts the thread from this one
        return sockets;
    }

    /** Uses the namespace at a mount point, and brings up its loopback interface. */
    public static NamespaceSockets of(Path namespace) throws IOException {
        var sockets = new NamespaceSockets();
        sockets.call(() -> {
            NodeNamespace.enter(namespace);
            return BridgeDevice.startLoopback();
        });
        return sockets;
    }

    public <T extends NetworkChannel> T open(SocketOpener<T> opener) throws IOException {
        return call(opener::open);
    }

    /** Runs a task in the namespace, and returns its result. */
    public <T> T call(Callable<T> task) throws IOException {
        var result = new CompletableFuture<T>();
        thread.execute(() -> {
            try {
                result.complete(task.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.join();
        } catch (CompletionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
