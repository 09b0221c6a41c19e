package dev.kaptan.standalone.ports;

import java.io.IOException;
import java.util.Map;

/** Opens ports on the host's loopback. Not thread-safe. */
interface PortForwarders extends AutoCloseable {
    /** Returns the IDs of the open forwards by their {@link PortForward#key}. */
    Map<String, String> running() throws IOException, InterruptedException;

    /**
     * @throws PortRefusedException if this port cannot be opened, while others may be
     */
    void start(PortForward forward) throws PortRefusedException, IOException, InterruptedException;

    void remove(String id) throws IOException;

    /** Leaves the ports open that another process holds. */
    @Override
    void close();
}
