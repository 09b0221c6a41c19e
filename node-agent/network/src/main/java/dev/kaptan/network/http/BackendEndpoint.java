package dev.kaptan.network.http;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Where a Pod listens.
 *
 * @param requests that it has not answered yet
 */
public record BackendEndpoint(String address, int port, AtomicInteger requests) {

    public BackendEndpoint(String address, int port) {
        this(address, port, new AtomicInteger());
    }
}
