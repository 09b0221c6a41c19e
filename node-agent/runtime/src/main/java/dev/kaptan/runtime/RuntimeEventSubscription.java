package dev.kaptan.runtime;

/**
 * A subscription to runtime events; nothing is delivered after {@code close} returns. Closing is
 * idempotent.
 */
public interface RuntimeEventSubscription extends AutoCloseable {

    @Override
    void close();
}
