package dev.kaptan.api.engine.storage;

import org.jspecify.annotations.Nullable;

/** How values lie in the store: as they are, or encrypted. All methods are thread-safe. */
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
     * The bytes to store under a key; they may differ each time.
     *
     * @param resource of the object, for example {@code secrets} or {@code deployments.apps}
     */
    byte[] seal(String resource, String key, byte[] plain);

    /**
     * The bytes that were sealed under the same key.
     *
     * @throws StoreException REJECTED, naming what is missing, where they cannot be read;
     *     UNAVAILABLE where they can be read later
     */
    byte[] open(String resource, String key, byte[] stored);

    /**
     * What is wrong with plug-ins that keep keys; empty where they are well, null where there are
     * none.
     */
    default @Nullable String pluginFailure() {
        return null;
    }

    /** Whether a plug-in that keeps a resource's keys was ill when it was last asked. */
    default boolean waitsForPlugin(String resource) {
        return false;
    }
}
