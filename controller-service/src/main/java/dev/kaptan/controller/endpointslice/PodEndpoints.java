package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodState;
import dev.kaptan.controller.services.ServiceEndpointRules;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHints;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHintsBuilder;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** A Pod as an endpoint of a Service. */
final class PodEndpoints {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String SAME_NODE = "PreferSameNode";
    private static final Set<String> CLOSE = Set.of("PreferClose", "PreferSameZone", SAME_NODE);

    private PodEndpoints() {}

    /** Whether the Pod has anything to publish. One on its way out has: it may still drain. */
    static boolean publishable(Pod pod) {
        return ServiceEndpointRules.address(pod) != null && !PodState.finished(pod);
    }

    static Endpoint of(Pod pod, Service service, @Nullable Node node) {
        boolean serving = PodState.ready(pod);
        boolean terminating = OwnerReferences.terminating(pod);
        boolean ready = ServiceEndpointRules.publishesNotReady(service) || (serving && !terminating);
        return new EndpointBuilder()
                .withAddresses(ServiceEndpointRules.address(pod))
                .withNewConditions()
                .withReady(ready)
                .withServing(serving)
                .withTerminating(terminating)
                .endConditions()
                .withHostname(ServiceEndpointRules.hostname(pod, service))
                .withNodeName(pod.getSpec().getNodeName())
                .withZone(zone(node))
                .withHints(ready ? hints(pod, service, zone(node)) : null)
                .withNewTargetRef()
                .withKind("Pod")
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .withUid(pod.getMetadata().getUid())
                .endTargetRef()
                .build();
    }

    /** Whom a ready endpoint is for, under {@code trafficDistribution} (KEP-4444, KEP-3015). */
    private static @Nullable EndpointHints hints(Pod pod, Service service, @Nullable String zone) {
        var wanted = service.getSpec().getTrafficDistribution();
        var node = pod.getSpec().getNodeName();
        if (wanted == null || !CLOSE.contains(wanted)) {
            return null;
        }
        boolean forNode = wanted.equals(SAME_NODE) && node != null;
        var hints = new EndpointHintsBuilder();
        if (zone != null) {
            hints.addNewForZone(zone);
        }
        if (forNode) {
            hints.addNewForNode(node);
        }
        return zone == null && !forNode ? null : hints.build();
    }

    private static @Nullable String zone(@Nullable Node node) {
        var labels = node == null ? null : node.getMetadata().getLabels();
        return labels == null ? null : labels.get(ZONE);
    }
}
