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
     * Decrypts a value that {@link #seal} returned for the same storage key.
     *
     * @throws StoreException REJECTED if the value cannot be decrypted; UNAVAILABLE if a retry may
     *     succeed
     */
    byte[] open(String resource, String key, byte[] stored);

    /** Returns whether {@link #seal} would now use another key or provider for a stored value. */
    default boolean isStale(String resource, String key, byte[] stored) {
        return false;
    }

    /** Returns the KMS plugins' errors: empty if they are healthy, null if there are no plugins. */
    default @Nullable String pluginFailure() {
        return null;
    }

    /** Returns whether one of the resource's KMS plugins was unhealthy when last called. */
    default boolean waitsForPlugin(String resource) {
        return false;
    }
}
