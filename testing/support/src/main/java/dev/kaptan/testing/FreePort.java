package dev.kaptan.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds a free port for a process that needs its port number before it starts. */
public final class FreePort {

    /** Below Linux's ephemeral port range. */
    private static final int FIRST = 22_000;

    private static final int COUNT = 8_000;

    /** Starts at a random offset in each JVM. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private FreePort() {}

    /** Returns a port that is currently free and that subsequent calls do not return. */
    public static int any() {
        for (int tried = 0; tried < COUNT; tried++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // In use; try the next port.
            }
        }
        throw new IllegalStateException("no port is free");
    }
}
