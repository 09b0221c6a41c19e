package dev.kaptan.agent.api;

import dev.kaptan.agent.environment.ServiceEnvVars;
import dev.kaptan.agent.worker.ServiceEnvSource;
import dev.kaptan.client.cache.Informer;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import java.util.ArrayList;
import java.util.Map;

/**
 * Provides the environment variables for the Services in a Pod's namespace and for the {@code
 * kubernetes} Service.
 */
public final class InformerServiceEnvSource implements ServiceEnvSource {
    private final Informer<Service> services;

    public InformerServiceEnvSource(Informer<Service> services) {
        this.services = services;
    }

    @Override
    public Map<String, String> variables(Pod pod) {
        var candidates =
                new ArrayList<>(services.store().inNamespace(pod.getMetadata().getNamespace()));
        var kubernetes = services.store().get("default", "kubernetes");
        if (kubernetes != null) {
            candidates.add(kubernetes);
        }
        return ServiceEnvVars.of(pod, candidates);
    }
}
