package dev.kaptan.network.policy;

import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.policy.NftIntervalSet.Range;
import dev.kaptan.network.policy.PolicyRule.RulePeer;
import dev.kaptan.network.policy.PolicyRule.RulePort;
import dev.kaptan.network.proxy.IpAddresses;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A parsed NetworkPolicy.
 *
 * @param pods the policy's {@code podSelector}
 * @param allowed the rules for each direction in {@code policyTypes}
 */
record ParsedNetworkPolicy(
        String namespace, LabelSelector pods, Map<TrafficDirection, List<PolicyRule>> allowed) {

    private static final LabelSelector ALL = new LabelSelector();

    ParsedNetworkPolicy {
        allowed = Map.copyOf(allowed);
    }

    private record SpecRule(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {}

    /**
     * Parses a policy. If its rules are too large or invalid, the result denies all traffic in the
     * policy's directions. If it cannot be read at all, it isolates its whole namespace.
     *
     * @param family the family of the CIDRs that count
     * @param rejected receives the reason when the rules are rejected
     */
    static ParsedNetworkPolicy of(
            NetworkPolicy policy, IpFamily family, Consumer<String> rejected) {
        try {
            return parse(policy, family, rejected);
        } catch (RuntimeException e) {
            rejected.accept(
                    "it cannot be read, so it selects all Pods (%s)".formatted(e.getMessage()));
            return new ParsedNetworkPolicy(
                    policy.getMetadata().getNamespace(),
                    ALL,
                    Map.of(
                            TrafficDirection.INGRESS,
                            List.of(),
                            TrafficDirection.EGRESS,
                            List.of()));
        }
    }

    private static ParsedNetworkPolicy parse(
            NetworkPolicy policy, IpFamily family, Consumer<String> rejected) {
        var namespace = policy.getMetadata().getNamespace();
        var spec = requireNonNullElseGet(policy.getSpec(), NetworkPolicySpec::new);
        var pods = validated(spec.getPodSelector());
        var rules = rules(spec);
        var allowed = new EnumMap<TrafficDirection, List<PolicyRule>>(TrafficDirection.class);
        try {
            requireWithinLimits(rules.values().stream().flatMap(List::stream).toList());
            rules.forEach((direction, some) ->
                    allowed.put(
                            direction,
                            some.stream()
                                    .map(rule -> parseRule(namespace, family, rule))
                                    .toList()));
            var whole = new ParsedNetworkPolicy(namespace, pods, allowed);
            PolicyLimits.require(
                    whole.groups().distinct().count(),
                    PolicyLimits.MAX_POD_SETS,
                    "different lists of selectors or named ports");
            return whole;
        } catch (IllegalArgumentException e) {
            rejected.accept(String.valueOf(e.getMessage()));
            rules.keySet().forEach(direction -> allowed.put(direction, List.of()));
            return new ParsedNetworkPolicy(namespace, pods, allowed);
        }
    }

    /** Returns the rules for each direction that the policy isolates. */
    private static Map<TrafficDirection, List<SpecRule>> rules(NetworkPolicySpec spec) {
        var rules = new EnumMap<TrafficDirection, List<SpecRule>>(TrafficDirection.class);
        var types = requireNonNullElse(spec.getPolicyTypes(), List.<String>of());
        if (types.isEmpty() || types.contains("Ingress")) {
            rules.put(
                    TrafficDirection.INGRESS,
                    spec.getIngress().stream()
                            .map(rule -> new SpecRule(rule.getFrom(), rule.getPorts()))
                            .toList());
        }
        if (types.isEmpty() ? !spec.getEgress().isEmpty() : types.contains("Egress")) {
            rules.put(
                    TrafficDirection.EGRESS,
                    spec.getEgress().stream()
                            .map(rule -> new SpecRule(rule.getTo(), rule.getPorts()))
                            .toList());
        }
        return rules;
    }

    private static void requireWithinLimits(List<SpecRule> rules) {
        PolicyLimits.require(rules.size(), PolicyLimits.MAX_RULES, "rules");
        PolicyLimits.require(
                rules.stream()
                        .mapToLong(rule -> PolicyLimits.entries(rule.peers(), rule.ports()))
                        .sum(),
                PolicyLimits.MAX_ENTRIES,
                "peers, ports and selector terms");
    }

    private static PolicyRule parseRule(String namespace, IpFamily family, SpecRule rule) {
        return new PolicyRule(
                rule.peers().isEmpty()
                        ? List.of(new RulePeer.AnyPeer())
                        : peers(namespace, family, rule.peers()),
                ports(rule.ports()));
    }

    private static List<RulePeer> peers(
            String namespace, IpFamily family, List<NetworkPolicyPeer> peers) {
        var ranges = new ArrayList<Range>();
        var selectors = new ArrayList<NftPodSet.PeerSelector>();
        for (var peer : peers) {
            var block = peer.getIpBlock();
            var namespaces = peer.getNamespaceSelector();
            if (block == null) {
                selectors.add(
                        new NftPodSet.PeerSelector(
                                namespaces == null ? null : validated(namespaces),
                                validated(peer.getPodSelector())));
            } else {
                ranges(family, List.of(block.getCidr()))
                        .forEach(range ->
                                ranges.addAll(range.without(ranges(family, block.getExcept()))));
            }
        }
        var merged = new ArrayList<RulePeer>();
        if (!selectors.isEmpty()) {
            merged.add(new RulePeer.PodPeer(NftPodSet.SelectorSet.of(namespace, selectors)));
        }
        if (!ranges.isEmpty()) {
            merged.add(new RulePeer.IpBlockPeer(NftIntervalSet.ofAddresses(family, ranges)));
        }
        return merged;
    }

    private static List<Range> ranges(IpFamily family, List<String> cidrs) {
        return IpAddresses.disjoint(family, cidrs).stream().map(Range::of).toList();
    }

    private static List<RulePort> ports(List<NetworkPolicyPort> ports) {
        var numbers = new TreeMap<String, List<Range>>();
        var names = new HashSet<String>();
        for (var port : ports) {
            var protocol = requireNonNullElse(port.getProtocol(), "TCP").toLowerCase(Locale.ROOT);
            var desired = port.getPort();
            if (desired != null && desired.getStrVal() != null) {
                names.add(NftPodSet.NamedPortSet.key(protocol, desired.getStrVal()));
            } else {
                numbers.computeIfAbsent(protocol, _ -> new ArrayList<>())
                        .add(
                                desired == null
                                        ? Range.ALL_PORTS
                                        : new Range(
                                                desired.getIntVal(),
                                                requireNonNullElse(
                                                        port.getEndPort(), desired.getIntVal())));
            }
        }
        var merged = new ArrayList<RulePort>();
        numbers.forEach((protocol, ranges) ->
                merged.add(new RulePort.NumericPorts(protocol, NftIntervalSet.ofPorts(ranges))));
        if (!names.isEmpty()) {
            merged.add(new RulePort.NamedPorts(NftPodSet.NamedPortSet.of(names)));
        }
        return merged;
    }

    /**
     * Validates and returns a selector; null selects everything. Validating early keeps an invalid
     * selector from breaking other policies.
     */
    private static LabelSelector validated(@Nullable LabelSelector selector) {
        if (selector == null) {
            return ALL;
        }
        for (var requirement : selector.getMatchExpressions()) {
            LabelSelectors.matches(new LabelSelector(List.of(requirement), null), Map.of());
        }
        return selector;
    }

    boolean selects(PolicyPod pod) {
        return pod.namespace().equals(namespace) && LabelSelectors.matches(pods, pod.labels());
    }

    Stream<NftPodSet> groups() {
        return allowed.values().stream().flatMap(List::stream).flatMap(PolicyRule::groups);
    }
}
