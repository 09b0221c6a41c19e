package dev.kaptan.network.policy;

import dev.kaptan.network.policy.NftIntervalSet.Range;
import dev.kaptan.network.proxy.NftObject;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One NetworkPolicy rule: allows packets that match one of its peers and one of its ports. Each
 * kind of peer or port is one set, so a rule of any size becomes at most eight nftables rules.
 *
 * @param peers at most one of each kind; empty if the rule has only ranges of the other IP family
 * @param ports at most one of each kind and protocol; empty for all ports and protocols
 */
record PolicyRule(List<RulePeer> peers, List<RulePort> ports) {

    PolicyRule {
        peers = List.copyOf(peers);
        ports = List.copyOf(ports);
    }

    /** A {@code from} or {@code to} peer of a NetworkPolicy rule. */
    sealed interface RulePeer {

        record AnyPeer() implements RulePeer {}

        record PodPeer(NftPodSet.SelectorSet group) implements RulePeer {}

        record IpBlockPeer(NftIntervalSet addresses) implements RulePeer {}
    }

    /** The destination port, for both ingress and egress. */
    sealed interface RulePort {

        /**
         * Numeric ports and port ranges.
         *
         * @param protocol in lowercase
         */
        record NumericPorts(String protocol, NftIntervalSet numbers) implements RulePort {}

        record NamedPorts(NftPodSet.NamedPortSet group) implements RulePort {}
    }

    /** Returns the nftables Pod sets that this rule refers to. */
    Stream<NftPodSet> groups() {
        return structures().filter(NftPodSet.class::isInstance).map(NftPodSet.class::cast);
    }

    /** Returns all sets that {@link #matches} refers to. */
    Stream<NftObject> structures() {
        return Stream.concat(
                peers.stream().flatMap(PolicyRule::structures),
                ports.stream().flatMap(PolicyRule::structures));
    }

    private static Stream<NftObject> structures(RulePeer peer) {
        return switch (peer) {
            case RulePeer.AnyPeer() -> Stream.of();
            case RulePeer.PodPeer(var podSet) -> Stream.of(podSet);
            case RulePeer.IpBlockPeer(var addresses) -> addresses.structures();
        };
    }

    private static Stream<NftObject> structures(RulePort port) {
        return switch (port) {
            case RulePort.NumericPorts numericPorts -> numericPorts.numbers().structures();
            case RulePort.NamedPorts(var podSet) -> Stream.of(podSet);
        };
    }

    /**
     * Returns whether one of the rule's peers matches an address.
     *
     * @param pod the Pod with that address, or null if there is none
     */
    boolean hasPeer(String address, @Nullable PolicyPod pod, Map<String, String> namespaceLabels) {
        return peers.stream()
                .anyMatch(peer ->
                        switch (peer) {
                            case RulePeer.AnyPeer() -> true;
                            case RulePeer.PodPeer(var podSet) ->
                                    pod != null && podSet.has(pod, namespaceLabels);
                            case RulePeer.IpBlockPeer(var addresses) ->
                                    addresses.contains(NftIntervalSet.number(address));
                        });
    }

    /**
     * Returns whether the rule allows a destination port.
     *
     * @param server the destination Pod, or null if the destination is not a Pod
     * @param protocol the protocol in lowercase
     */
    boolean hasPort(@Nullable PolicyPod server, String protocol, int number) {
        return ports.isEmpty()
                || ports.stream()
                        .anyMatch(port ->
                                switch (port) {
                                    case RulePort.NumericPorts(var desired, var numericPorts) ->
                                            desired.equals(protocol)
                                                    && numericPorts.contains(
                                                            BigInteger.valueOf(number));
                                    case RulePort.NamedPorts(var podSet) ->
                                            server != null
                                                    && podSet.portsOf(server)
                                                            .anyMatch(each ->
                                                                    each.protocol().equals(protocol)
                                                                            && each.number()
                                                                                    == number);
                                });
    }

    /** Returns the TCP ports of a Pod that the rule allows. The ranges may overlap. */
    Stream<Range> tcpPortsOf(PolicyPod server) {
        return ports.isEmpty()
                ? Stream.of(Range.ALL_PORTS)
                : ports.stream().flatMap(port -> tcpPortsOf(server, port));
    }

    private static Stream<Range> tcpPortsOf(PolicyPod server, RulePort port) {
        return switch (port) {
            case RulePort.NumericPorts(var protocol, var numbers) ->
                    protocol.equals("tcp") ? numbers.ranges().stream() : Stream.of();
            case RulePort.NamedPorts(var podSet) ->
                    podSet.portsOf(server)
                            .filter(each -> each.protocol().equals("tcp"))
                            .map(each -> new Range(each.number(), each.number()));
        };
    }

    /** Returns the nftables match expressions, without a verdict. */
    List<String> matches(TrafficDirection direction) {
        var anyPort =
                ports.isEmpty() ? List.of("") : ports.stream().map(PolicyRule::matches).toList();
        return peers.stream()
                .flatMap(peer -> anyPort.stream().map(port -> matches(peer, direction) + port))
                .toList();
    }

    private static String matches(RulePeer peer, TrafficDirection direction) {
        return switch (peer) {
            case RulePeer.AnyPeer() -> "";
            case RulePeer.PodPeer(var podSet) ->
                    "%s @%s ".formatted(direction.peer(), podSet.name());
            case RulePeer.IpBlockPeer(var addresses) ->
                    "%s %s ".formatted(direction.peer(), addresses.expression());
        };
    }

    private static String matches(RulePort port) {
        return switch (port) {
            case RulePort.NumericPorts(var protocol, var numericPorts) ->
                    "%s dport %s ".formatted(protocol, numericPorts.expression());
            case RulePort.NamedPorts(var podSet) ->
                    "ip daddr . ip protocol . th dport @%s ".formatted(podSet.name());
        };
    }
}
