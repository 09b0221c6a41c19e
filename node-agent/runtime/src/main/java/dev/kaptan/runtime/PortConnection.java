package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.io.OutputStream;

/** A connection with a server in a sandbox. Its input must be read, lest the server blocks. */
public interface PortConnection extends AutoCloseable {

    /** What the server sends; ends with the connection, at once if nothing listens. */
    InputStream in();

    /**
     * Closing it lets the server read end-of-file, and what it answers then still comes. Not so
     * over the CRI: containerd gives the server another second and ends the connection.
     */
    OutputStream out();

    /**
     * Why there was no connection, fit for users, or null. Waits for the end of the connection;
     * read its input before.
     */
    @Nullable String failure() throws InterruptedException;

    /** Ends the connection, for the server too. Idempotent. */
    @Override
    void close();
}
