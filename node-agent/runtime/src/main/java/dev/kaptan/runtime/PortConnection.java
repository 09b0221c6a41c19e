package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.io.OutputStream;

/**
 * A connection to a server in a sandbox. The caller must read {@link #in()}, or the server blocks.
 */
public interface PortConnection extends AutoCloseable {

    /**
     * Returns the data from the server. The stream is empty if nothing is listening on the port.
     */
    InputStream in();

    /**
     * Returns the stream to the server. Closing it is a half-close: the server reads end-of-file
     * and can still respond. Over the CRI, however, containerd closes the connection one second
     * later.
     */
    OutputStream out();

    /**
     * Returns a user-facing reason why the connection failed, or null. Blocks until the connection
     * ends, so read its input first.
     */
    @Nullable String failure() throws InterruptedException;

    /** Closes the connection on both sides. Idempotent. */
    @Override
    void close();
}
