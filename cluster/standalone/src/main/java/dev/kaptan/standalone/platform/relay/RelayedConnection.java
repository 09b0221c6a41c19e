package dev.kaptan.standalone.platform.relay;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A client connection and the server connection that it is forwarded to. */
record RelayedConnection(Socket client, Socket upstream) {
    /**
     * How long a client may keep a connection that the server has ended, and so the relay's budget.
     */
    private static final Duration AFTER_SERVER_END = Duration.ofSeconds(60);

    /**
     * Starts forwarding and returns immediately; {@code end} is called once both directions are
     * closed.
     */
    void run(Runnable end) {
        var forth = Thread.ofVirtual().name("relay-upstream").start(() -> copy(client, upstream));
        Thread.ofVirtual()
                .name("relay-downstream")
                .start(() -> {
                    copy(upstream, client);
                    try {
                        var _ = forth.join(AFTER_SERVER_END);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    close();
                    end.run();
                });
    }

    /**
     * Copies bytes until EOF and then half-closes {@code to}, leaving the opposite direction open.
     */
    private void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException failed) {
            reset();
        }
    }

    void reset() {
        reset(client);
        reset(upstream);
    }

    /** Closes a socket so that its peer does not take what it has received for a whole response. */
    static void reset(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
        } catch (IOException alreadyClosed) {
            // Its peer has gone.
        }
    }

    /** Pauses after a failed accept, to avoid a busy loop when file descriptors run out. */
    static void backOff() {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }

    static void join(Thread other) {
        try {
            other.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void close() {
        close(client);
        close(upstream);
    }

    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released anyway.

        }
    }
}
