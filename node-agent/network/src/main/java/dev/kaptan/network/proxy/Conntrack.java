package dev.kaptan.network.proxy;

import java.io.IOException;
import java.util.List;

/** The kernel's connection tracking table. */
public interface Conntrack {

    /**
     * Deletes the flows with one of these marks, so that their next packet is load-balanced again.
     */
    void deleteByMark(List<Integer> marks) throws IOException, InterruptedException;
}
