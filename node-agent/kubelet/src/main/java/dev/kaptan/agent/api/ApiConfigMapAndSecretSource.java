package dev.kaptan.agent.api;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.client.connect.PathSegments;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

/** Reads the ConfigMaps and Secrets that Pods reference from the API server, without caching. */
public final class ApiConfigMapAndSecretSource implements ConfigMapAndSecretSource {
    private final KubernetesClient client;

    public ApiConfigMapAndSecretSource(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public @Nullable ConfigMap configMap(String namespace, String name) {
        return canExist(namespace, name)
                ? client.configMaps().inNamespace(namespace).withName(name).get()
                : null;
    }

    @Override
    public @Nullable Secret secret(String namespace, String name) {
        return canExist(namespace, name)
                ? client.secrets().inNamespace(namespace).withName(name).get()
                : null;
    }

    /**
     * Treats an invalid name as a missing object, so that an optional reference does not block its
     * Pod.
     */
    private static boolean canExist(@Nullable String namespace, @Nullable String name) {
        return namespace != null
                && name != null
                && PathSegments.isLiteral(namespace)
                && PathSegments.isLiteral(name);
    }
}
