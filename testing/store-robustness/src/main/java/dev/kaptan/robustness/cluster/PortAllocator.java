package dev.kaptan.robustness.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates loopback ports, either consecutively from a given start or by searching for free ones.
 */
public final class PortAllocator {

    /** The lowest port to allocate. The range ends below Linux's ephemeral ports. */
    private static final int FIRST = 22_000;

    private static final int COUNT = 8_000;

    /** The offset of the next port to try; starts at a random value in each JVM. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private final int last;
    private int next;

    private PortAllocator(int first, int last) {
        this.next = first;
        this.last = last;
    }

    public static PortAllocator anyFree() {
        return new PortAllocator(0, 0);
    }

    public static PortAllocator between(int first, int last) {
        return new PortAllocator(first, last);
    }

    synchronized int next() throws IOException {
        if (last == 0) {
            return any();
        }
        if (next > last) {
            throw new IOException("no port is left up to " + last);
        }
        return next++;
    }

    /** Returns a free port. Later calls skip it even if nothing listens on it yet. */
    private static int any() throws IOException {
        for (int tried = 0; tried < COUNT; tried++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // In use; try the next port.
            }
        }
        throw new IOException("no port is free");
    }
}
