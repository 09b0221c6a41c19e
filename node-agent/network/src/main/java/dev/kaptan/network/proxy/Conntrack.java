package dev.kaptan.network.proxy;

import java.io.IOException;
import java.util.List;

/** The kernel's memory of connections (conntrack). */
public interface Conntrack {

    /** Forgets the flows that have one of these marks, so that their next packet is led anew. */
    void forget(List<Integer> marks) throws IOException, InterruptedException;
}
