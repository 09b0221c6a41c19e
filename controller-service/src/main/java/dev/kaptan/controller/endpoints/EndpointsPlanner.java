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

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/** Computes the endpoint subsets of a Service. Reads only a snapshot, never the API. */
final class EndpointsPlanner {
    /** The maximum number of addresses in an Endpoints object (upstream's maxCapacity). */
    static final int MAX_CAPACITY = 1000;

    private EndpointsPlanner() {}

    /**
     * Returns one subset for each group of ports that the same Pods serve, in a stable order. Above
     * {@link #MAX_CAPACITY}, not-ready addresses are dropped first.
     */
    static List<EndpointSubset> subsets(Service service, List<Pod> pods) {
        var published =
                pods.stream()
                        .filter(pod -> isPublishable(service, pod))
                        .sorted(
                                Comparator.<Pod, Boolean>comparing(pod -> !isReady(service, pod))
                                        .thenComparing(pod -> pod.getMetadata().getName()))
                        .limit(MAX_CAPACITY)
                        .toList();
        if (service.getSpec().getPorts().isEmpty()) {
            return published.isEmpty() ? List.of() : List.of(subset(service, published, List.of()));
        }
        var byPort = new LinkedHashMap<TargetPortResolver.ResolvedPort, List<Pod>>();
        for (var pod : published) {
            TargetPortResolver.resolve(pod, service)
                    .forEach(port ->
                            byPort.computeIfAbsent(port, absent -> new ArrayList<>()).add(pod));
        }
        var byPods = new LinkedHashMap<List<String>, List<TargetPortResolver.ResolvedPort>>();
        byPort.forEach((port, serving) ->
                byPods.computeIfAbsent(names(serving), absent -> new ArrayList<>()).add(port));
        return byPods.values().stream()
                .sorted(Comparator.comparing(Object::toString))
                .map(ports ->
                        subset(
                                service,
                                Objects.requireNonNull(byPort.get(ports.getFirst())),
                                ports))
                .toList();
    }

    private static List<String> names(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName()).toList();
    }

    static boolean isOverCapacity(Service service, List<Pod> pods) {
        return pods.stream().filter(pod -> isPublishable(service, pod)).count() > MAX_CAPACITY;
    }

    private static boolean isPublishable(Service service, Pod pod) {
        return ip(service, pod) != null
                && (service.getSpec().getPorts().isEmpty()
                        || !TargetPortResolver.resolve(pod, service).isEmpty())
                && !PodStatusQueries.isFinished(pod)
                && (!OwnerReferences.isTerminating(pod)
                        || ServiceEndpointRules.publishesNotReady(service));
    }

    /** An Endpoints object has only the Service's primary family. */
    private static @Nullable String ip(Service service, Pod pod) {
        return ServiceEndpointRules.endpointIp(
                pod, ServiceEndpointRules.families(service).getFirst());
    }

    private static boolean isReady(Service service, Pod pod) {
        return ServiceEndpointRules.publishesNotReady(service) || PodStatusQueries.isReady(pod);
    }

    private static EndpointSubset subset(
            Service service, List<Pod> pods, List<TargetPortResolver.ResolvedPort> ports) {
        var ready = new ArrayList<EndpointAddress>();
        var notReady = new ArrayList<EndpointAddress>();
        pods.forEach(pod -> (isReady(service, pod) ? ready : notReady).add(address(service, pod)));
        return new EndpointSubset(
                ready, notReady, ports.stream().map(EndpointsPlanner::port).toList());
    }

    private static EndpointAddress address(Service service, Pod pod) {
        return new EndpointAddressBuilder()
                .withIp(Objects.requireNonNull(ip(service, pod)))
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

    private static EndpointPort port(TargetPortResolver.ResolvedPort port) {
        return new EndpointPort(
                port.appProtocol(),
                port.name().isEmpty() ? null : port.name(),
                port.port(),
                port.protocol());
    }
}
