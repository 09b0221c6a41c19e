package dev.kaptan.network.http;

import dev.kaptan.client.cache.ObjectKey;

import org.jspecify.annotations.Nullable;

/**
 * A Service port that requests are forwarded to.
 *
 * @param name the port name, or null if it is given by number
 * @param number the port number, or 0 if it is given by name
 */
public record ServiceBackend(ObjectKey service, @Nullable String name, int number) {}
