package dev.kaptan.standalone.relay;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;

/** A client connection and the server connection that it is forwarded to. */
record RelayedConnection(URI server, Socket client, Socket upstream) {

    private static final Logger LOG = LoggerFactory.getLogger(RelayedConnection.class);

    /**
     * Starts forwarding and returns immediately; {@code end} is called once both directions are
     * closed.
     */
    void run(Runnable end) {
        var back = Thread.ofVirtual().name("relay-downstream").start(() -> copy(upstream, client));
        Thread.ofVirtual()
                .name("relay-upstream")
                .start(() -> {
                    copy(client, upstream);
                    join(back);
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
        } catch (IOException e) {
            LOG.debug("Connection to {} ended: {}", server, e.getMessage());
            close();
        }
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

    static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Failed to close a connection: {}", e.getMessage());
        }
    }
}
