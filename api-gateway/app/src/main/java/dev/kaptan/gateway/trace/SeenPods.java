package dev.kaptan.gateway.trace;

import dev.kaptan.api.engine.store.StoredValues;

import org.jspecify.annotations.Nullable;

/** Shows Pods to {@link StoreWork} before they are encrypted. */
public record SeenPods(StoredValues values) implements StoredValues {

    @Override
    public byte[] seal(String resource, String key, byte[] plain) {
        if (resource.equals("pods")) {
            StoreWork.stores(plain);
        }
        return values.seal(resource, key, plain);
    }

    @Override
    public byte[] open(String resource, String key, byte[] stored) {
        return values.open(resource, key, stored);
    }

    @Override
    public @Nullable String pluginFailure() {
        return values.pluginFailure();
    }

    @Override
    public boolean waitsForPlugin(String resource) {
        return values.waitsForPlugin(resource);
    }
}
