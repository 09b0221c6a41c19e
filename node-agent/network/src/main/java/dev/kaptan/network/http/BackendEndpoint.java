package dev.kaptan.network.http;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The address and port of a backend Pod.
 *
 * @param activeRequests the number of requests in flight
 */
public record BackendEndpoint(String address, int port, AtomicInteger activeRequests) {

    public BackendEndpoint(String address, int port) {
        this(address, port, new AtomicInteger());
    }
}
