package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;

/**
 * Provides the ConfigMaps and Secrets that Pods reference by name. Calls may block on the API
 * server.
 */
public interface ConfigMapAndSecretSource {

    /** Returns the ConfigMap, or null if it does not exist. */
    @Nullable ConfigMap configMap(String namespace, String name);

    /** Returns the Secret, or null if it does not exist. */
    @Nullable Secret secret(String namespace, String name);
}
