package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.controller.services.ServiceEndpointRules;
import dev.kaptan.helpers.net.IpFamily;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHints;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHintsBuilder;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Converts a Pod to an endpoint of a Service. */
final class PodEndpointConverter {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String SAME_NODE = "PreferSameNode";
    private static final Set<String> TOPOLOGY_DISTRIBUTIONS =
            Set.of("PreferClose", "PreferSameZone", SAME_NODE);

    private PodEndpointConverter() {}

    /**
     * Returns whether to publish the Pod; terminating Pods are published, because they may be
     * draining connections.
     */
    static boolean isPublishable(Pod pod, IpFamily family) {
        return ServiceEndpointRules.endpointIp(pod, family) != null
                && !PodStatusQueries.isFinished(pod);
    }

    static Endpoint of(Pod pod, IpFamily family, Service service, @Nullable Node node) {
        boolean serving = PodStatusQueries.isReady(pod);
        boolean terminating = OwnerReferences.isTerminating(pod);
        boolean ready =
                ServiceEndpointRules.publishesNotReady(service) || (serving && !terminating);
        return new EndpointBuilder()
                .withAddresses(ServiceEndpointRules.endpointIp(pod, family))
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

    /**
     * Returns the topology hints of a ready endpoint for {@code trafficDistribution} (KEP-4444,
     * KEP-3015).
     */
    private static @Nullable EndpointHints hints(Pod pod, Service service, @Nullable String zone) {
        var desired = service.getSpec().getTrafficDistribution();
        var node = pod.getSpec().getNodeName();
        if (desired == null
                || !TOPOLOGY_DISTRIBUTIONS.contains(desired)
                || TopologyAwareHints.isRequestedBy(service)) {
            return null;
        }
        boolean forNode = desired.equals(SAME_NODE) && node != null;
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
