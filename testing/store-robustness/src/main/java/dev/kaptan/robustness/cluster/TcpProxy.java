package dev.kaptan.robustness.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;

/**
 * A TCP proxy in front of a member's port. Forwards bytes while the {@link SimulatedNetwork} allows
 * it.
 */
final class TcpProxy implements AutoCloseable {

    private static final int BUFFER = 64 << 10;

    private final ServerSocket listener;
    private final String target;
    private final int targetPort;
    private final IntFunction<String> sender;
    private final SimulatedNetwork network;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean disabled;

    /**
     * Starts the proxy.
     *
     * @param sender maps a connection's source port to the name of the member or client that opened
     *     it
     */
    TcpProxy(
            int port,
            String target,
            int targetPort,
            IntFunction<String> sender,
            SimulatedNetwork network)
            throws IOException {
        this.listener = new ServerSocket(port, 128, InetAddress.getLoopbackAddress());
        this.target = target;
        this.targetPort = targetPort;
        this.sender = sender;
        this.network = network;
        threads.submit(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Closes every connection. */
    void reset() {
        open.forEach(TcpProxy::closeQuietly);
    }

    /** Refuses connections from now on. */
    void disable() {
        disabled = true;
        reset();
    }

    /** Accepts connections from now on. */
    void enable() {
        disabled = false;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                var socket = listener.accept();
                if (disabled) {
                    closeQuietly(socket);
                } else {
                    threads.submit(() -> connect(socket));
                }
            } catch (IOException closed) {
                // Retry, as after running out of file descriptors. The loop ends if the listener
                // was closed.
            }
        }
    }

    private void connect(Socket inbound) {
        open.add(inbound);
        var outbound = new Socket();
        open.add(outbound);
        try {
            var from = sender.apply(inbound.getPort());
            network.awaitDelivery(from, target);
            outbound.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort));
            inbound.setTcpNoDelay(true);
            outbound.setTcpNoDelay(true);
            var back = threads.submit(() -> copy(outbound, inbound, target, from));
            copy(inbound, outbound, from, target);
            back.get();
        } catch (IOException | InterruptedException | java.util.concurrent.ExecutionException e) {
            // The member is down or the run has ended. The finally block closes both sockets.
        } finally {
            closeQuietly(inbound);
            closeQuietly(outbound);
            open.remove(inbound);
            open.remove(outbound);
        }
    }

    private void copy(Socket in, Socket out, String from, String to) {
        var buffer = new byte[BUFFER];
        try {
            for (int length; (length = in.getInputStream().read(buffer)) > 0; ) {
                network.awaitDelivery(from, to);
                out.getOutputStream().write(buffer, 0, length);
            }
            // While the link is cut, also delay forwarding the end of the stream.
            network.awaitDelivery(from, to);
        } catch (IOException | InterruptedException broken) {
            // The connection broke. Both sockets are closed below.
        }
        closeQuietly(in);
        closeQuietly(out);
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (SocketException alreadyBroken) {
            // The socket is already broken.
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        reset();
    }
}
