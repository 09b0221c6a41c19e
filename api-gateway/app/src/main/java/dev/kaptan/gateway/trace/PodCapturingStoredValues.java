package dev.kaptan.gateway.trace;

import dev.kaptan.api.engine.storage.ValueTransformer;

import org.jspecify.annotations.Nullable;

/**
 * Shows Pods to {@link StoreCallRecorder} before they are encrypted.
 */
public record PodCapturingStoredValues(ValueTransformer values) implements ValueTransformer {

    @Override
    public byte[] seal(String resource, String key, byte[] plain) {
        if (resource.equals("pods")) {
            StoreCallRecorder.stores(plain);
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
