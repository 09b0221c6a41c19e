package dev.kaptan.scheduler.api;

import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.scheduler.loop.UnknownOutcomeException;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Binds Pods through the {@code pods/binding} subresource. */
public final class ApiBinder implements BindPlugin {

    private final KubernetesClient client;
    private final RawApiRequestSender requests;

    public ApiBinder(KubernetesClient client) {
        this.client = client;
        this.requests = new RawApiRequestSender(client);
    }

    @Override
    public boolean bind(PodInfo pod, String nodeName) {
        String path = "/api/v1/namespaces/" + pod.namespace() + "/pods/" + pod.name() + "/binding";
        try {
            requests.send("POST", path, "application/json", binding(pod, nodeName));
        } catch (ApiRequestException rejected) {
            if (rejected.notFound() || !isBound(pod, nodeName)) {
                throw rejected.isDefiniteRejection()
                        ? rejected
                        : new UnknownOutcomeException(rejected);
            }
        }
        return true;
    }

    private String binding(PodInfo pod, String nodeName) {
        var binding =
                new BindingBuilder()
                        .withNewMetadata()
                        .withNamespace(pod.namespace())
                        .withName(pod.name())
                        .withUid(pod.uid())
                        .endMetadata()
                        .withNewTarget()
                        .withApiVersion("v1")
                        .withKind("Node")
                        .withName(nodeName)
                        .endTarget()
                        .build();
        return client.getKubernetesSerialization().asJson(binding);
    }

    /**
     * Returns whether the Pod is bound to the Node, since a binding may succeed even if its
     * response is lost.
     */
    private boolean isBound(PodInfo pod, String nodeName) {
        try {
            var current = client.pods().inNamespace(pod.namespace()).withName(pod.name()).get();
            return current != null
                    && pod.uid().equals(current.getMetadata().getUid())
                    && nodeName.equals(current.getSpec().getNodeName());
        } catch (KubernetesClientException unreachable) {
            return false;
        }
    }
}
