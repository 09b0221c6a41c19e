package dev.kaptan.agent.assembly;

import dev.kaptan.agent.admission.PredicateAdmitHandler.NodeSource;
import dev.kaptan.client.cache.Informer;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

/** Provides the agent's Node, either from the informer cache or directly from the API server. */
final class InformerNodeSource implements NodeSource {
    private final Informer<Node> informer;
    private final KubernetesClient client;
    private final String name;

    InformerNodeSource(AgentContext context) {
        this.informer = context.informers().of(context.ownNode());
        this.client = context.client();
        this.name = context.properties().nodeName();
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
