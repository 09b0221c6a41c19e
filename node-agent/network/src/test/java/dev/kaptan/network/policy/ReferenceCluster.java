package dev.kaptan.network.policy;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.TestFamily;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pods, namespaces and policies with a naive reference implementation of the NetworkPolicy
 * documentation: each packet is checked against each policy.
 */
public record ReferenceCluster(
        Map<String, Map<String, String>> namespaces,
        Map<ObjectKey, Pod> pods,
        Map<ObjectKey, NetworkPolicy> policies) {

    static final Set<String> HERE = Set.of("node");

    public ReferenceCluster() {
        this(new HashMap<>(), new HashMap<>(), new HashMap<>());
    }

    /** Returns the planner's claims for this cluster, by owner. */
    public Map<String, List<NftElementClaim>> plan(TestFamily family) {
        var book = new PolicyPlanner(List.of(family.of("10.96.0.10")), family.of("10.211.0.1"));
        pods.forEach((key, pod) -> book.updatePod(key, facts(family.of(pod))));
        policies.forEach((key, policy) ->
                book.updatePolicy(
                        key,
                        ParsedNetworkPolicy.of(family.of(policy), family.ipFamily(), _ -> {})));
        namespaces.forEach(book::updateNamespace);
        return book.drainChanges();
    }

    static PolicyPod facts(Pod pod) {
        return PolicyPod.of(pod, pod.getStatus().getPodIP(), HERE);
    }

    /** Returns the namespace of the running Pod with an address, or an empty text. */
    String namespaceAt(String address) {
        return pods.values().stream()
                .map(ReferenceCluster::facts)
                .filter(pod -> pod != null && pod.address().equals(address))
                .map(PolicyPod::namespace)
                .findFirst()
                .orElse("");
    }

    /** Returns whether the packet is delivered. */
    public boolean allows(Packet packet) {
        return packet.from().equals(packet.to())
                || (passes("Egress", packet.from(), packet.to(), packet) && allowsIngress(packet));
    }

    /**
     * Returns whether a Pod would accept the proxy if that were a Pod with the documented labels.
     */
    boolean admitsProxy(Packet fromProxy) {
        var all = new HashMap<>(pods);
        all.put(
                new ObjectKey("kube-system", "proxy"),
                new PodBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .addToLabels("app.kubernetes.io/name", "kaptan-ingress")
                        .endMetadata()
                        .withNewStatus()
                        .withPodIP(fromProxy.from())
                        .endStatus()
                        .build());
        return new ReferenceCluster(namespaces, all, policies).allowsIngress(fromProxy);
    }

    /** Returns whether the destination Pod accepts the packet. */
    private boolean allowsIngress(Packet packet) {
        return packet.from().equals(packet.to())
                || passes("Ingress", packet.to(), packet.from(), packet);
    }

    private boolean passes(String type, String judged, String other, Packet packet) {
        var pod = at(judged);
        if (pod == null || !HERE.contains(pod.getSpec().getNodeName())) {
            return true;
        }
        var closing =
                policies.values().stream()
                        .filter(each -> types(each).contains(type))
                        .filter(each -> each.getMetadata().getNamespace().equals(namespace(pod)))
                        .filter(each -> selects(each.getSpec().getPodSelector(), pod))
                        .toList();
        return closing.isEmpty()
                || closing.stream().anyMatch(policy -> allows(policy, type, other, packet));
    }

    private static List<String> types(NetworkPolicy policy) {
        var types = policy.getSpec().getPolicyTypes();
        if (!types.isEmpty()) {
            return types;
        }
        return policy.getSpec().getEgress().isEmpty()
                ? List.of("Ingress")
                : List.of("Ingress", "Egress");
    }

    private boolean allows(NetworkPolicy policy, String type, String other, Packet packet) {
        return type.equals("Ingress")
                ? policy.getSpec().getIngress().stream()
                        .anyMatch(rule ->
                                isPeer(rule.getFrom(), policy, other)
                                        && isPort(rule.getPorts(), packet))
                : policy.getSpec().getEgress().stream()
                        .anyMatch(rule ->
                                isPeer(rule.getTo(), policy, other)
                                        && isPort(rule.getPorts(), packet));
    }

    private boolean isPeer(List<NetworkPolicyPeer> peers, NetworkPolicy policy, String address) {
        return peers.isEmpty() || peers.stream().anyMatch(peer -> isPeer(peer, policy, address));
    }

    private boolean isPeer(NetworkPolicyPeer peer, NetworkPolicy policy, String address) {
        var block = peer.getIpBlock();
        if (block != null) {
            return isWithin(address, block.getCidr())
                    && block.getExcept().stream().noneMatch(range -> isWithin(address, range));
        }
        var pod = at(address);
        if (pod == null) {
            return false;
        }
        var namespaces = peer.getNamespaceSelector();
        boolean there =
                namespaces == null
                        ? namespace(pod).equals(policy.getMetadata().getNamespace())
                        : LabelSelectors.matches(namespaces, this.namespaces.get(namespace(pod)));
        return there && selects(peer.getPodSelector(), pod);
    }

    private boolean isPort(List<NetworkPolicyPort> ports, Packet packet) {
        return ports.isEmpty() || ports.stream().anyMatch(port -> isPort(port, packet));
    }

    private boolean isPort(NetworkPolicyPort port, Packet packet) {
        if (!port.getProtocol().equals(packet.protocol())) {
            return false;
        }
        IntOrString desired = port.getPort();
        if (desired == null) {
            return true;
        }
        if (desired.getStrVal() != null) {
            var pod = at(packet.to());
            return pod != null
                    && pod.getSpec().getContainers().getFirst().getPorts().stream()
                            .anyMatch(each ->
                                    each.getName().equals(desired.getStrVal())
                                            && each.getProtocol().equals(packet.protocol())
                                            && each.getContainerPort() == packet.port());
        }
        int last = port.getEndPort() == null ? desired.getIntVal() : port.getEndPort();
        return packet.port() >= desired.getIntVal() && packet.port() <= last;
    }

    private static boolean selects(LabelSelector selector, Pod pod) {
        return selector == null || LabelSelectors.matches(selector, pod.getMetadata().getLabels());
    }

    private Pod at(String address) {
        return pods.values().stream()
                .filter(pod -> pod.getStatus().getPodIP().equals(address))
                .findFirst()
                .orElse(null);
    }

    private static String namespace(Pod pod) {
        return pod.getMetadata().getNamespace();
    }

    /** Compares bit by bit, so that it shares no code with the planner. */
    private static boolean isWithin(String address, String range) {
        int prefix = Integer.parseInt(range.substring(range.indexOf('/') + 1));
        return bits(address)
                .substring(0, prefix)
                .equals(bits(range.substring(0, range.indexOf('/'))).substring(0, prefix));
    }

    private static String bits(String address) {
        var bits = new StringBuilder();
        for (var part : address.split("\\.")) {
            bits.append(Integer.toBinaryString(256 + Integer.parseInt(part)).substring(1));
        }
        return bits.toString();
    }
}
