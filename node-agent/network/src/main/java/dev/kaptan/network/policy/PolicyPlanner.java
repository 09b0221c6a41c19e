package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.NftElement;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.NftObject;
import dev.kaptan.plugin.cache.ObjectKey;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Plans the nftables rules for NetworkPolicies incrementally. A Pod change revisits only its
 * namespace's policies and the sets that may contain the Pod. A policy change revisits only the
 * Pods that the policy can refer to. Does no I/O. Not thread-safe.
 */
final class PolicyPlanner {

    private static final PolicyBaseChains BASE_CHAINS = new PolicyBaseChains();

    private final Map<String, Map<ObjectKey, PolicyPod>> pods = new HashMap<>();
    private final List<PolicyPod> dnsServers;
    private final PolicyPod proxy;
    private final Map<String, PolicyPod> byAddress = new HashMap<>();
    private final Map<String, Map<String, String>> namespaces = new HashMap<>();

    /**
     * The policies by namespace and name, sorted so that Pods with the same policies get the same
     * chain.
     */
    private final Map<String, TreeMap<String, ParsedNetworkPolicy>> policies = new HashMap<>();

    private final Map<NftPodSet, Integer> groups = new LinkedHashMap<>();
    private final Map<String, Set<NftPodSet>> singleNamespaceSets = new HashMap<>();
    private final Set<NftPodSet> multiNamespaceSets = new HashSet<>();

    /** Records which Pods are in which nftables sets. Each entry joins a set name and a Pod key. */
    private final Set<String> members = new HashSet<>();

    private Map<String, List<NftElementClaim>> changes = new HashMap<>();

    /**
     * Creates the planner.
     *
     * @param dnsAddresses the IP addresses that an {@code ipBlock} can list to allow the host's DNS
     *     server
     * @param proxyAddress the same for the host's HTTP proxy
     */
    PolicyPlanner(List<String> dnsAddresses, String proxyAddress) {
        this.proxy = PolicyPod.ofHostProxy(proxyAddress);
        this.dnsServers = dnsAddresses.stream().map(PolicyPod::ofHostDns).toList();
    }

    /** Returns the changes since the last call. */
    Map<String, List<NftElementClaim>> drainChanges() {
        var all = changes;
        changes = new HashMap<>();
        return all;
    }

    /** Returns whether there are no policies, in which case the table has no policy rules. */
    boolean isEmpty() {
        return policies.isEmpty();
    }

    void updateNamespace(String name, @Nullable Map<String, String> labels) {
        var before = labels == null ? namespaces.remove(name) : namespaces.put(name, labels);
        if (!(labels == null ? Map.of() : labels).equals(before == null ? Map.of() : before)) {
            podsOf(name)
                    .forEach((key, pod) ->
                            multiNamespaceSets.forEach(each -> updateMembership(each, key, pod)));
            if (name.equals(PolicyPod.SYSTEM_NAMESPACE)) {
                pods.values().forEach(some -> some.forEach(this::planPodRules));
            }
        }
    }

    /**
     * Adds, updates or removes a Pod.
     *
     * @param pod the Pod, or null if it was deleted or has no IP of its own
     */
    void updatePod(ObjectKey key, @Nullable PolicyPod pod) {
        var namespace = key.requiredNamespace();
        var all = pods.computeIfAbsent(namespace, absent -> new HashMap<>());
        var before = pod == null ? all.remove(key) : all.put(key, pod);
        if (all.isEmpty()) {
            pods.remove(namespace);
        }
        if (pod == null ? before != null : !pod.equals(before)) {
            if (before != null) {
                byAddress.remove(before.address(), before);
            }
            if (pod != null) {
                byAddress.put(pod.address(), pod);
            }
            planPodRules(key, pod);
            multiNamespaceSets.forEach(podSet -> updateMembership(podSet, key, pod));
            singleNamespaceSets
                    .getOrDefault(namespace, Set.of())
                    .forEach(podSet -> updateMembership(podSet, key, pod));
        }
    }

    /** Adds or updates a policy, or removes it if {@code policy} is null. */
    void updatePolicy(ObjectKey key, @Nullable ParsedNetworkPolicy policy) {
        var namespace = key.requiredNamespace();
        boolean wasOpen = policies.isEmpty();
        var all = policies.computeIfAbsent(namespace, absent -> new TreeMap<>());
        var before = policy == null ? all.remove(key.name()) : all.put(key.name(), policy);
        if (all.isEmpty()) {
            policies.remove(namespace);
        }
        if (policy == null ? before == null : policy.equals(before)) {
            return;
        }
        if (policy != null) {
            policy.groups().forEach(this::retain);
        }
        if (before != null) {
            before.groups().forEach(this::release);
        }
        if (wasOpen != policies.isEmpty()) {
            updateBaseChains(!wasOpen);
        }
        podsOf(namespace)
                .forEach((name, pod) -> {
                    if (selects(before, pod) || selects(policy, pod)) {
                        planPodRules(name, pod);
                    }
                });
    }

    /** Adds the base chains, or removes them if there are no policies. */
    private void updateBaseChains(boolean open) {
        changes.put(
                "policies",
                open
                        ? List.of()
                        : List.of(new NftElementClaim("policies", List.of(), Set.of(BASE_CHAINS))));
    }

    private static boolean selects(@Nullable ParsedNetworkPolicy policy, PolicyPod pod) {
        return policy != null && policy.selects(pod);
    }

    private Map<ObjectKey, PolicyPod> podsOf(String namespace) {
        return pods.getOrDefault(namespace, Map.of());
    }

    private void retain(NftPodSet podSet) {
        if (groups.merge(podSet, 1, Integer::sum) == 1) {
            indexFor(podSet).add(podSet);
            candidates(podSet)
                    .forEach(
                            some -> some.forEach((key, pod) -> updateMembership(podSet, key, pod)));
        }
    }

    private void release(NftPodSet podSet) {
        if (groups.merge(podSet, -1, Integer::sum) == 0) {
            groups.remove(podSet);
            indexFor(podSet).remove(podSet);
            candidates(podSet)
                    .forEach(some ->
                            some.forEach((key, pod) -> updateMembership(podSet, key, null)));
        }
    }

    private Set<NftPodSet> indexFor(NftPodSet podSet) {
        var namespace = podSet.namespace();
        return namespace == null
                ? multiNamespaceSets
                : singleNamespaceSets.computeIfAbsent(namespace, absent -> new HashSet<>());
    }

    private Collection<Map<ObjectKey, PolicyPod>> candidates(NftPodSet podSet) {
        var namespace = podSet.namespace();
        return namespace == null ? pods.values() : List.of(podsOf(namespace));
    }

    private void updateMembership(NftPodSet podSet, ObjectKey key, @Nullable PolicyPod pod) {
        var owner = podSet.name() + " " + key;
        var claims = pod == null ? List.<NftElementClaim>of() : podSet.claims(pod, labelsOf(pod));
        if (!claims.isEmpty()) {
            members.add(owner);
            changes.put(owner, claims);
        } else if (members.remove(owner)) {
            changes.put(owner, claims);
        }
    }

    private Map<String, String> labelsOf(@Nullable PolicyPod pod) {
        return pod == null ? Map.of() : namespaces.getOrDefault(pod.namespace(), Map.of());
    }

    /** Plans the map elements that send a Pod's traffic to its ingress and egress policy chains. */
    private void planPodRules(ObjectKey key, @Nullable PolicyPod pod) {
        var claims = new ArrayList<NftElementClaim>();
        if (pod != null && pod.local()) {
            for (var direction : TrafficDirection.values()) {
                var isolating = isolatingPolicies(direction, pod);
                if (!isolating.isEmpty()) {
                    claims.add(planPodRules(direction, pod, isolating));
                }
            }
        }
        changes.put("pod " + key, claims);
    }

    private NftElementClaim planPodRules(
            TrafficDirection direction, PolicyPod pod, List<ParsedNetworkPolicy> isolating) {
        var allowed =
                isolating.stream()
                        .flatMap(policy ->
                                policy.allowed().getOrDefault(direction, List.of()).stream())
                        .toList();
        var policyChain = PolicyChain.of(direction, allowed);
        var needed = new HashSet<NftObject>();
        needed.add(BASE_CHAINS);
        needed.add(policyChain);
        allowed.stream().flatMap(PolicyRule::structures).forEach(needed::add);
        var elements = new ArrayList<NftElement>();
        elements.add(new NftElement(direction.map(), pod.address(), "goto " + policyChain.name()));
        if (direction == TrafficDirection.EGRESS) {
            elements.addAll(hostServers(pod, allowed));
        } else {
            elements.addAll(proxyPorts(PolicyBaseChains.PROXY_BACKENDS, pod, pod, allowed));
        }
        return new NftElementClaim(direction.map() + " " + pod.address(), elements, needed);
    }

    /**
     * Returns the set elements that let a Pod reach the host's DNS server and HTTP proxy, if its
     * egress rules allow that.
     */
    private List<NftElement> hostServers(PolicyPod client, List<PolicyRule> egress) {
        var elements = new ArrayList<NftElement>();
        for (var protocol : List.of("udp", "tcp")) {
            if (dnsServers.stream()
                    .anyMatch(dns ->
                            egress.stream()
                                    .anyMatch(each ->
                                            each.hasPort(dns, protocol, PolicyPod.DNS_PORT)
                                                    && each.hasPeer(
                                                            dns.address(), dns, labelsOf(dns))))) {
                elements.add(
                        NftElement.of(
                                PolicyBaseChains.DNS_CLIENTS, client.address() + " . " + protocol));
            }
        }
        elements.add(NftElement.of(PolicyBaseChains.PROXY_RESTRICTED, client.address()));
        elements.addAll(proxyPorts(PolicyBaseChains.PROXY_CLIENTS, client, proxy, egress));
        return elements;
    }

    /**
     * Returns the server's ports at which a Pod's rules allow the proxy as a peer. Each range is
     * one element for each Pod, so only the lowest ones count.
     */
    private List<NftElement> proxyPorts(
            String set, PolicyPod pod, PolicyPod server, List<PolicyRule> rules) {
        var allowed =
                rules.stream()
                        .filter(this::hasProxyAsPeer)
                        .flatMap(rule -> rule.tcpPortsOf(server))
                        .toList();
        return NftIntervalSet.merged(allowed).stream()
                .limit(PolicyLimits.MAX_PROXY_PORT_RANGES)
                .map(ports ->
                        NftElement.of(
                                set, pod.address() + " . " + ports.text(BigInteger::toString)))
                .toList();
    }

    private boolean hasProxyAsPeer(PolicyRule rule) {
        return rule.hasPeer(proxy.address(), proxy, labelsOf(proxy));
    }

    private List<ParsedNetworkPolicy> isolatingPolicies(TrafficDirection direction, PolicyPod pod) {
        var all = policies.get(pod.namespace());
        return all == null
                ? List.of()
                : all.values().stream()
                        .filter(policy -> policy.allowed().containsKey(direction))
                        .filter(policy -> policy.selects(pod))
                        .toList();
    }

    /**
     * Returns whether a Pod's ingress policies admit the host's HTTP proxy. An address that is not
     * a Pod's has no policies. The proxy itself is never isolated.
     *
     * @param chosenBy the namespace that chose the server. Unless it is the Pod's own, the policies
     *     must also admit its Pods whatever their labels.
     */
    boolean admitsProxy(String server, int port, String chosenBy) {
        var pod = byAddress.get(server);
        var isolating =
                pod == null
                        ? List.<ParsedNetworkPolicy>of()
                        : isolatingPolicies(TrafficDirection.INGRESS, pod);
        if (pod == null || isolating.isEmpty()) {
            return true;
        }
        var rules =
                isolating.stream()
                        .flatMap(each ->
                                each
                                        .allowed()
                                        .getOrDefault(TrafficDirection.INGRESS, List.of())
                                        .stream())
                        .filter(rule -> rule.hasPort(pod, "tcp", port))
                        .toList();
        // For an ipBlock, the server's own address stands for any address of the Pod network.
        var client = new PolicyPod(chosenBy, Map.of(), server, false, List.of());
        return rules.stream().anyMatch(this::hasProxyAsPeer)
                && (chosenBy.equals(pod.namespace())
                        || rules.stream()
                                .anyMatch(rule -> rule.hasPeer(server, client, labelsOf(client))));
    }
}
