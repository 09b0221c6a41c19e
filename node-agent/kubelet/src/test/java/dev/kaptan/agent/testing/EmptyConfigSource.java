package dev.kaptan.agent.testing;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;

/** A source without any ConfigMaps or Secrets. */
public final class EmptyConfigSource implements ConfigMapAndSecretSource {
    @Override
    public @Nullable ConfigMap configMap(String namespace, String name) {
        return null;
    }

    @Override
    public @Nullable Secret secret(String namespace, String name) {
        return null;
    }
}
