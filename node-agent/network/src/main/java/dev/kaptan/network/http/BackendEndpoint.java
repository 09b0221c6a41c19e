package dev.kaptan.network.http;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The address and port of a backend Pod.
 *
 * @param address an IP address, or the name of an ExternalName Service
 * @param protocol what the Service port's {@code appProtocol} asks for
 * @param activeRequests the number of requests in flight
 */
public record BackendEndpoint(
        String address, int port, BackendProtocol protocol, AtomicInteger activeRequests) {

    public BackendEndpoint(String address, int port, BackendProtocol protocol) {
        this(address, port, protocol, new AtomicInteger());
    }

    public BackendEndpoint(String address, int port) {
        this(address, port, BackendProtocol.HTTP);
    }

    /** Returns a number that identifies the address and port, and is the same on every host. */
    public long id() {
        return new SplittableRandom((long) address.hashCode() << Integer.SIZE | port).nextLong();
    }
}
