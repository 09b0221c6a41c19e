package dev.kaptan.cli.relay;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;

/** A client's connection and the one to the server that it continues in. */
record RelayedConnection(URI server, Socket client, Socket upstream) {

    private static final Logger LOG = LoggerFactory.getLogger(RelayedConnection.class);

    /** Returns at once; {@code end} is called when both directions have ended. */
    void run(Runnable end) {
        var back = Thread.ofVirtual().name("relay-back").start(() -> copy(upstream, client));
        Thread.ofVirtual()
                .name("relay-forth")
                .start(() -> {
                    copy(client, upstream);
                    join(back);
                    close();
                    end.run();
                });
    }

    /** One side may have said all while the other still speaks. */
    private void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            LOG.debug("a connection to {} ended: {}", server, e.getMessage());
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
            LOG.debug("a connection could not be closed: {}", e.getMessage());
        }
    }
}
