package dev.kaptan.agent.boot;

import dev.kaptan.agent.admission.PredicateAdmitHandler.NodeSource;
import dev.kaptan.agent.boot.config.AgentProperties;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.SharedInformers;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

/** Provides the agent's Node, either from the informer cache or directly from the API server. */
final class InformerNodeSource implements NodeSource {
    private final Informer<Node> informer;
    private final KubernetesClient client;
    private final String name;

    InformerNodeSource(
            SharedInformers informers, KubernetesClient client, AgentProperties properties) {
        this.informer = informers.of(AgentConfiguration.ownNode(properties));
        this.client = client;
        this.name = properties.nodeName();
    }

    @Override
    public @Nullable Node cached() {
        return informer.store().get(null, name);
    }

    @Override
    public @Nullable Node current() {
        return client.nodes().withName(name).get();
    }
}
