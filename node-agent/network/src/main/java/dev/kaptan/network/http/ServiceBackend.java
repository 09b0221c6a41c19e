package dev.kaptan.network.http;

import dev.kaptan.client.cache.ObjectKey;

import org.jspecify.annotations.Nullable;

/**
 * A port of a Service.
 *
 * @param name null if the port is given by its number
 * @param number 0 if it is given by its name
 */
public record ServiceBackend(ObjectKey service, @Nullable String name, int number) {}
