package dev.kaptan.agent.api;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.RuntimeClassResolver;

import io.fabric8.kubernetes.api.model.node.v1.RuntimeClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Reads RuntimeClasses from the API server without caching, because few Pods use one. */
public final class ApiRuntimeClassResolver implements RuntimeClassResolver {
    private final KubernetesClient client;

    public ApiRuntimeClassResolver(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public String handler(String name) {
        try {
            RuntimeClass found = client.runtimeClasses().withName(name).get();
            if (found == null) {
                throw PodConfigException.notFound("runtimeclass.node.k8s.io", name);
            }
            return found.getHandler();
        } catch (KubernetesClientException e) {
            throw PodConfigException.of(
                    "failed to lookup RuntimeClass %s: %s".formatted(name, e.getMessage()));
        }
    }
}
