package dev.kaptan.network.policy;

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
 * The fields of a Pod that NetworkPolicies depend on.
 *
 * @param address the Pod's address in the family of the table
 * @param local whether the Pod runs on this host, which then enforces its policies
 */
record PolicyPod(
        String namespace,
        Map<String, String> labels,
        String address,
        boolean local,
        List<NamedPort> ports) {

    static final String SYSTEM_NAMESPACE = "kube-system";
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
     * Extracts the policy-relevant fields of a Pod.
     *
     * @param address the canonical Pod IP, or null if it has none yet
     * @param nodes the names of this host's Nodes
     * @return null if the Pod has no IP, uses the host network, or has terminated (its IP may have
     *     been reused)
     */
    static @Nullable PolicyPod of(Pod pod, @Nullable String address, Set<String> nodes) {
        var spec = pod.getSpec();
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (address == null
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
     * Returns a stand-in CoreDNS Pod for the host's DNS server, so that policies that allow
     * kube-dns match it.
     */
    static PolicyPod ofHostDns(String address) {
        return new PolicyPod(
                SYSTEM_NAMESPACE,
                Map.of("k8s-app", "kube-dns"),
                address,
                false,
                List.of(
                        new NamedPort("udp", "dns", DNS_PORT),
                        new NamedPort("tcp", "dns-tcp", DNS_PORT)));
    }

    /**
     * Returns a stand-in Pod for the host's HTTP proxy, which policies select as they would the Pod
     * of an ingress controller. Its ports are those of its Services.
     *
     * @param address the address that Pods see its connections come from
     */
    static PolicyPod ofHostProxy(String address) {
        return new PolicyPod(
                SYSTEM_NAMESPACE,
                Map.of("app.kubernetes.io/name", "kaptan-ingress"),
                address,
                false,
                List.of(new NamedPort("tcp", "http", 80), new NamedPort("tcp", "https", 443)));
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
