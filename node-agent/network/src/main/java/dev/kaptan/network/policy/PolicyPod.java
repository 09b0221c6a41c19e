package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.Ipv4Addresses;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A Pod as policies see it.
 *
 * @param address IPv4
 * @param here whether this host judges its packets
 */
record PolicyPod(
        String namespace,
        Map<String, String> labels,
        String address,
        boolean here,
        List<NamedPort> ports) {

    static final String DNS_NAMESPACE = "kube-system";
    static final int DNS_PORT = 53;

    /**
     * @param protocol in lower case
     */
    record NamedPort(String protocol, String name, int number) {}

    PolicyPod {
        labels = Map.copyOf(labels);
        ports = List.copyOf(ports);
    }

    /**
     * @param address null if it has none yet
     * @param nodes of this host
     * @return null for Pods without an address of their own: packets of the host's network are not
     *     judged, and the address of one that has ended may belong to another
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

    /** The host's DNS server as the CoreDNS Pod that policies are written for. */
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
