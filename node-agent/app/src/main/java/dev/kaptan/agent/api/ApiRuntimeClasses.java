package dev.kaptan.agent.api;

import dev.kaptan.agent.reference.ConfigException;
import dev.kaptan.agent.reference.RuntimeClasses;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Reads RuntimeClasses from the API, each time anew: few Pods name one. */
public final class ApiRuntimeClasses implements RuntimeClasses {
    private final KubernetesClient client;

    public ApiRuntimeClasses(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public String handler(String name) {
        try {
            var found = client.runtimeClasses().withName(name).get();
            if (found == null) {
                throw ConfigException.notFound("runtimeclass.node.k8s.io", name);
            }
            return found.getHandler();
        } catch (KubernetesClientException e) {
            throw ConfigException.of(
                    "failed to lookup RuntimeClass %s: %s".formatted(name, e.getMessage()));
        }
    }
}
