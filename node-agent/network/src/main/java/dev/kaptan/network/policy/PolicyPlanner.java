package dev.kaptan.network.policy;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.proxy.NftElement;
import dev.kaptan.network.proxy.NftObject;
import dev.kaptan.network.proxy.RuleClaim;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Plans the table's part for policies, and plans only what a change touches: a Pod costs by the
 * policies of its namespace and the groups that it may belong to, a policy by the Pods that it
 * speaks of. Does no I/O. Not thread-safe.
 */
final class PolicyPlanner {

    private static final PolicyBaseChains CHECKPOINT = new PolicyBaseChains();

    private final Map<String, Map<ObjectKey, PolicyPod>> pods = new HashMap<>();
    private final List<PolicyPod> dnsServers;
    private final Map<String, PolicyPod> byAddress = new HashMap<>();
    private final Map<String, Map<String, String>> namespaces = new HashMap<>();

    /** Sorted, so that Pods with the same policies get the same chain. */
    private final Map<String, TreeMap<String, ParsedNetworkPolicy>> policies = new HashMap<>();

    private final Map<PodSet, Integer> groups = new LinkedHashMap<>();
    private final Map<String, Set<PodSet>> groupsOfOne = new HashMap<>();
    private final Set<PodSet> groupsOfMany = new HashSet<>();

    /** The owners that {@link #join} has given claims: most Pods belong to few groups. */
    private final Set<String> members = new HashSet<>();

    private Map<String, List<RuleClaim>> changes = new HashMap<>();

    /**
     * @param dnsAddresses at which the host's DNS server appears in an {@code ipBlock}
     */
    PolicyPlanner(List<String> dnsAddresses) {
        this.dnsServers = dnsAddresses.stream().map(PolicyPod::ofHostDns).toList();
    }

    /** What changed since the last call. */
    Map<String, List<RuleClaim>> changes() {
        var all = changes;
        changes = new HashMap<>();
        return all;
    }

    /** Whether there is no policy; then nothing of its part is in the table. */
    boolean isEmpty() {
        return policies.isEmpty();
    }

    void namespace(String name, @Nullable Map<String, String> labels) {
        var before = labels == null ? namespaces.remove(name) : namespaces.put(name, labels);
        if (!(labels == null ? Map.of() : labels).equals(before == null ? Map.of() : before)) {
            podsOf(name).forEach((key, pod) -> groupsOfMany.forEach(each -> join(each, key, pod)));
            if (name.equals(PolicyPod.DNS_NAMESPACE)) {
                pods.values().forEach(some -> some.forEach(this::judge));
            }
        }
    }

    /**
     * @param pod null if it is gone, or without an address of its own
     */
    void pod(ObjectKey key, @Nullable PolicyPod pod) {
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
            judge(key, pod);
            groupsOfMany.forEach(group -> join(group, key, pod));
            groupsOfOne.getOrDefault(namespace, Set.of()).forEach(group -> join(group, key, pod));
        }
    }

    /**
     * @param policy null if it is gone
     */
    void policy(ObjectKey key, @Nullable ParsedNetworkPolicy policy) {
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
            policy.groups().forEach(this::need);
        }
        if (before != null) {
            before.groups().forEach(this::release);
        }
        if (wasOpen != policies.isEmpty()) {
            open(!wasOpen);
        }
        podsOf(namespace)
                .forEach((name, pod) -> {
                    if (isAbout(before, pod) || isAbout(policy, pod)) {
                        judge(name, pod);
                    }
                });
    }

    /** Without any policy nothing is in the table, and packets pass no rule of this part. */
    private void open(boolean open) {
        changes.put(
                "policies",
                open ? List.of() : List.of(new RuleClaim("policies", List.of(), Set.of(CHECKPOINT))));
    }

    private static boolean isAbout(@Nullable ParsedNetworkPolicy policy, PolicyPod pod) {
        return policy != null && policy.isAbout(pod);
    }

    private Map<ObjectKey, PolicyPod> podsOf(String namespace) {
        return pods.getOrDefault(namespace, Map.of());
    }

    private void need(PodSet group) {
        if (groups.merge(group, 1, Integer::sum) == 1) {
            holders(group).add(group);
            candidates(group).forEach(some -> some.forEach((key, pod) -> join(group, key, pod)));
        }
    }

    private void release(PodSet group) {
        if (groups.merge(group, -1, Integer::sum) == 0) {
            groups.remove(group);
            holders(group).remove(group);
            candidates(group).forEach(some -> some.forEach((key, pod) -> join(group, key, null)));
        }
    }

    private Set<PodSet> holders(PodSet group) {
        var namespace = group.namespace();
        return namespace == null
                ? groupsOfMany
                : groupsOfOne.computeIfAbsent(namespace, absent -> new HashSet<>());
    }

    private Collection<Map<ObjectKey, PolicyPod>> candidates(PodSet group) {
        var namespace = group.namespace();
        return namespace == null ? pods.values() : List.of(podsOf(namespace));
    }

    private void join(PodSet group, ObjectKey key, @Nullable PolicyPod pod) {
        var owner = group.name() + " " + key;
        var claims = pod == null ? List.<RuleClaim>of() : group.claims(pod, labelsOf(pod));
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

    /** A Pod has a place on each way that a policy closes. */
    private void judge(ObjectKey key, @Nullable PolicyPod pod) {
        var claims = new ArrayList<RuleClaim>();
        if (pod != null && pod.here()) {
            for (var way : Direction.values()) {
                var closing = closing(way, pod);
                if (!closing.isEmpty()) {
                    claims.add(judge(way, pod, closing));
                }
            }
        }
        changes.put("pod " + key, claims);
    }

    private RuleClaim judge(Direction way, PolicyPod pod, List<ParsedNetworkPolicy> closing) {
        var allowed =
                closing.stream()
                        .flatMap(policy -> policy.allowed().getOrDefault(way, List.of()).stream())
                        .toList();
        var verdicts = PolicyChain.of(way, allowed);
        var needed = new HashSet<NftObject>();
        needed.add(CHECKPOINT);
        needed.add(verdicts);
        allowed.stream().flatMap(PolicyRule::structures).forEach(needed::add);
        var elements = new ArrayList<NftElement>();
        elements.add(new NftElement(way.map(), pod.address(), "goto " + verdicts.name()));
        if (way == Direction.LEAVING) {
            elements.addAll(hostServers(pod, allowed));
        }
        return new RuleClaim(way.map() + " " + pod.address(), elements, needed);
    }

    /** Which of the servers that the host runs in place of Pods a client may connect to. */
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
                        NftElement.of(PolicyBaseChains.DNS_CLIENTS, client.address() + " . " + protocol));
            }
        }
        if (!egress.isEmpty()) {
            elements.add(NftElement.of(PolicyBaseChains.PROXY_CLIENTS, client.address()));
        }
        return elements;
    }

    private List<ParsedNetworkPolicy> closing(Direction way, PolicyPod pod) {
        var all = policies.get(pod.namespace());
        return all == null
                ? List.of()
                : all.values().stream()
                        .filter(policy -> policy.allowed().containsKey(way))
                        .filter(policy -> policy.isAbout(pod))
                        .toList();
    }

    /**
     * Whether policies allow a TCP connection that a proxy opens for a client, as if the client had
     * opened it itself. Addresses that are no Pod's have no policies.
     */
    boolean lets(String client, String server, int port) {
        var from = byAddress.get(client);
        var to = byAddress.get(server);
        return client.equals(server)
                || (allows(
                                Direction.LEAVING,
                                from,
                                each ->
                                        each.hasPort(to, "tcp", port)
                                                && each.hasPeer(server, to, labelsOf(to)))
                        && allows(
                                Direction.ARRIVING,
                                to,
                                each ->
                                        each.hasPort(to, "tcp", port)
                                                && each.hasPeer(client, from, labelsOf(from))));
    }

    private boolean allows(Direction way, @Nullable PolicyPod pod, Predicate<PolicyRule> matches) {
        var closing = pod == null ? List.<ParsedNetworkPolicy>of() : closing(way, pod);
        return closing.isEmpty()
                || closing.stream()
                        .flatMap(each -> each.allowed().getOrDefault(way, List.of()).stream())
                        .anyMatch(matches);
    }
}
