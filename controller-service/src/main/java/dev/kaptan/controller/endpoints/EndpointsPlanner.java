package dev.kaptan.controller.endpoints;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.controller.services.ServiceEndpointRules;
import dev.kaptan.controller.services.TargetPortResolver;

import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointAddressBuilder;
import io.fabric8.kubernetes.api.model.EndpointPort;
import io.fabric8.kubernetes.api.model.EndpointSubset;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Computes the endpoint subsets of a Service. Reads only a snapshot, never the API. */
final class EndpointsPlanner {
    /** The maximum number of addresses in an Endpoints object (upstream's maxCapacity). */
    static final int MAX_CAPACITY = 1000;

    private EndpointsPlanner() {}

    /**
     * Returns the Pods' addresses grouped by ports, in a stable order. Above {@link #MAX_CAPACITY},
     * not-ready addresses are dropped first.
     */
    static List<EndpointSubset> subsets(Service service, List<Pod> pods) {
        Map<String, Subset> byPorts = new TreeMap<>();
        pods.stream()
                .filter(pod -> isPublishable(service, pod))
                .sorted(
                        Comparator.<Pod, Boolean>comparing(pod -> !isReady(service, pod))
                                .thenComparing(pod -> pod.getMetadata().getName()))
                .limit(MAX_CAPACITY)
                .forEach(pod -> {
                    var ports = TargetPortResolver.resolve(pod, service);
                    byPorts.computeIfAbsent(ports.toString(), text -> new Subset(ports))
                            .add(service, pod);
                });
        return byPorts.values().stream().map(Subset::build).toList();
    }

    static boolean isOverCapacity(Service service, List<Pod> pods) {
        return pods.stream().filter(pod -> isPublishable(service, pod)).count() > MAX_CAPACITY;
    }

    private static boolean isPublishable(Service service, Pod pod) {
        return ServiceEndpointRules.endpointIp(pod) != null
                && !PodStatusQueries.isFinished(pod)
                && (!OwnerReferences.isTerminating(pod)
                        || ServiceEndpointRules.publishesNotReady(service));
    }

    private static boolean isReady(Service service, Pod pod) {
        return ServiceEndpointRules.publishesNotReady(service) || PodStatusQueries.isReady(pod);
    }

    private static final class Subset {
        private final List<TargetPortResolver.ResolvedPort> ports;
        private final List<EndpointAddress> ready = new ArrayList<>();
        private final List<EndpointAddress> notReady = new ArrayList<>();

        Subset(List<TargetPortResolver.ResolvedPort> ports) {
            this.ports = ports;
        }

        void add(Service service, Pod pod) {
            (isReady(service, pod) ? ready : notReady).add(address(service, pod));
        }

        private static EndpointAddress address(Service service, Pod pod) {
            return new EndpointAddressBuilder()
                    .withIp(Objects.requireNonNull(ServiceEndpointRules.endpointIp(pod)))
                    .withHostname(ServiceEndpointRules.hostname(pod, service))
                    .withNodeName(pod.getSpec().getNodeName())
                    .withNewTargetRef()
                    .withKind("Pod")
                    .withNamespace(pod.getMetadata().getNamespace())
                    .withName(pod.getMetadata().getName())
                    .withUid(pod.getMetadata().getUid())
                    .endTargetRef()
                    .build();
        }

        EndpointSubset build() {
            return new EndpointSubset(ready, notReady, ports.stream().map(Subset::port).toList());
        }

        private static EndpointPort port(TargetPortResolver.ResolvedPort port) {
            return new EndpointPort(
                    port.appProtocol(),
                    port.name().isEmpty() ? null : port.name(),
                    port.port(),
                    port.protocol());
        }
    }
}
