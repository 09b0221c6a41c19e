package dev.kaptan.api.engine.storage;

import org.jspecify.annotations.Nullable;

/**
 * Transforms values on their way to and from the store, for encryption at rest. All methods are
 * thread-safe.
 */
public interface ValueTransformer {

    ValueTransformer PLAIN =
            new ValueTransformer() {
                @Override
                public byte[] seal(String resource, String key, byte[] plain) {
                    return plain;
                }

                @Override
                public byte[] open(String resource, String key, byte[] stored) {
                    return stored;
                }
            };

    /**
     * Returns the bytes to store under a key, which may differ on each call.
     *
     * @param resource the object's resource, for example {@code secrets} or {@code
     *     deployments.apps}
     */
    byte[] seal(String resource, String key, byte[] plain);

    /**
     * Returns the original bytes of a value sealed under the same key.
     *
     * @throws StoreException REJECTED, naming what is missing, if the value is unreadable;
     *     UNAVAILABLE if it may become readable later
     */
    byte[] open(String resource, String key, byte[] stored);

    /** Returns the KMS plugins' errors: empty if they are healthy, null if there are no plugins. */
    default @Nullable String pluginFailure() {
        return null;
    }

    /** Returns whether a KMS plugin for the resource was unhealthy at the last call. */
    default boolean waitsForPlugin(String resource) {
        return false;
    }
}
