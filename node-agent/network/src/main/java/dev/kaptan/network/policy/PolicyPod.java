package dev.kaptan.network.policy;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.proxy.Ipv4Addresses;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields of a Pod that NetworkPolicies depend on.
 *
 * @param address its IPv4 address
 * @param local whether this host enforces its policies
 */
record PolicyPod(
        String namespace,
        Map<String, String> labels,
        String address,
        boolean local,
        List<NamedPort> ports) {

    static final String DNS_NAMESPACE = "kube-system";
    static final int DNS_PORT = 53;

    /**
     * A named container port.
     *
     * @param protocol in lowercase
     */
    record NamedPort(String protocol, String name, int number) {}

    PolicyPod {
        labels = Map.copyOf(labels);
        ports = List.copyOf(ports);
    }

    /**
     * Converts a Pod.
     *
     * @param address null if it has no IP yet
     * @param nodes this host's Nodes
     * @return null if the Pod has no IP of its own: host-network traffic is not filtered, and a
     *     terminated Pod's IP may have been reused
     */
    static @Nullable PolicyPod of(Pod pod, @Nullable String address, Set<String> nodes) {
        var spec = pod.getSpec();
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (address == null
                || !Ipv4Addresses.isAddress(address)
                || Boolean.TRUE.equals(spec.getHostNetwork())
                || "Succeeded".equals(phase)
                || "Failed".equals(phase)) {
            return null;
        }
        return new PolicyPod(
                pod.getMetadata().getNamespace(),
                requireNonNullElse(pod.getMetadata().getLabels(), Map.of()),
                address,
                spec.getNodeName() != null && nodes.contains(spec.getNodeName()),
                ports(spec.getContainers(), spec.getInitContainers()));
    }

    /**
     * Represents the host's DNS server as the CoreDNS Pod that policies are usually written for.
     */
    static PolicyPod ofHostDns(String address) {
        return new PolicyPod(
                DNS_NAMESPACE,
                Map.of("k8s-app", "kube-dns"),
                address,
                false,
                List.of(
                        new NamedPort("udp", "dns", DNS_PORT),
                        new NamedPort("tcp", "dns-tcp", DNS_PORT)));
    }

    private static List<NamedPort> ports(List<Container> mains, List<Container> inits) {
        var sidecars = inits.stream().filter(each -> "Always".equals(each.getRestartPolicy()));
        return Stream.concat(mains.stream(), sidecars)
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getName() != null && port.getContainerPort() != null)
                .map(port ->
                        new NamedPort(
                                requireNonNullElse(port.getProtocol(), "TCP")
                                        .toLowerCase(Locale.ROOT),
                                port.getName(),
                                port.getContainerPort()))
                .distinct()
                .toList();
    }
}
