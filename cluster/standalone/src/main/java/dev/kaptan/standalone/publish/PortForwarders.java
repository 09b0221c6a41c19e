package dev.kaptan.standalone.publish;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;

/** Opens ports on the host's loopback. Not thread-safe. */
interface PortForwarders extends AutoCloseable {
    /** Returns the IDs of the open forwards by their {@link PortForward#key}. */
    Map<String, String> running() throws IOException, InterruptedException;

    /** Opens a forward, and returns why that failed, or null. */
    @Nullable String start(PortForward forward) throws IOException, InterruptedException;

    void remove(String id) throws IOException;

    /** Leaves the ports open that another process holds. */
    @Override
    void close();
}
