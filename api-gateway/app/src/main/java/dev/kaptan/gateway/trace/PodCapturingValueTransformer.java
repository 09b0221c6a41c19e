package dev.kaptan.gateway.trace;

import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.gateway.store.StoreCallRecorder;

import org.jspecify.annotations.Nullable;

/** Passes Pods to {@link StoreCallRecorder} for tracing before they are encrypted. */
public record PodCapturingValueTransformer(ValueTransformer delegate) implements ValueTransformer {

    @Override
    public byte[] seal(String resource, String key, byte[] plain) {
        if (resource.equals("pods")) {
            StoreCallRecorder.recordPod(plain);
        }
        return delegate.seal(resource, key, plain);
    }

    @Override
    public byte[] open(String resource, String key, byte[] stored) {
        return delegate.open(resource, key, stored);
    }

    @Override
    public boolean isStale(String resource, String key, byte[] stored) {
        return delegate.isStale(resource, key, stored);
    }

    @Override
    public @Nullable String pluginFailure() {
        return delegate.pluginFailure();
    }

    @Override
    public boolean waitsForPlugin(String resource) {
        return delegate.waitsForPlugin(resource);
    }
}
