package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.Ipv4Addresses;
import dev.kaptan.network.proxy.NftObject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One rule of a policy: it allows packets that match one of the peers and one of the ports. Each
 * kind of peer or port is one set, so a rule of any size becomes at most eight rules of nftables.
 *
 * @param peers at most one of each kind; none if the rule names only IPv6 ranges
 * @param ports at most one of each kind and protocol; empty for all ports and protocols
 */
record PolicyRule(List<RulePeer> peers, List<RulePort> ports) {

    PolicyRule {
        peers = List.copyOf(peers);
        ports = List.copyOf(ports);
    }

    /** Who is at the other end. */
    sealed interface RulePeer {

        record AnyPeer() implements RulePeer {}

        record PodPeer(PodSet.SelectorSet group) implements RulePeer {}

        record IpBlockPeer(IntervalSet addresses) implements RulePeer {}
    }

    /** Where the packets go, whichever end is judged. */
    sealed interface RulePort {

        /**
         * @param protocol in lower case
         */
        record NumericPorts(String protocol, IntervalSet numbers) implements RulePort {}

        record NamedPorts(PodSet.NamedPortSet group) implements RulePort {}
    }

    /** The sets whose elements depend on Pods. */
    Stream<PodSet> groups() {
        return structures().filter(PodSet.class::isInstance).map(PodSet.class::cast);
    }

    /** All sets that {@link #matches} refers to. */
    Stream<NftObject> structures() {
        return Stream.concat(
                peers.stream().flatMap(PolicyRule::structures),
                ports.stream().flatMap(PolicyRule::structures));
    }

    private static Stream<NftObject> structures(RulePeer peer) {
        return switch (peer) {
            case RulePeer.AnyPeer() -> Stream.of();
            case RulePeer.PodPeer(var group) -> Stream.of(group);
            case RulePeer.IpBlockPeer(var addresses) -> addresses.structures();
        };
    }

    private static Stream<NftObject> structures(RulePort port) {
        return switch (port) {
            case RulePort.NumericPorts numbers -> numbers.numbers().structures();
            case RulePort.NamedPorts(var group) -> Stream.of(group);
        };
    }

    /**
     * @param pod at that address; null if there is none
     */
    boolean hasPeer(String address, @Nullable PolicyPod pod, Map<String, String> namespaceLabels) {
        return peers.stream()
                .anyMatch(peer ->
                        switch (peer) {
                            case RulePeer.AnyPeer() -> true;
                            case RulePeer.PodPeer(var group) ->
                                    pod != null && group.has(pod, namespaceLabels);
                            case RulePeer.IpBlockPeer(var addresses) ->
                                    Ipv4Addresses.isAddress(address)
                                            && addresses.contains(IntervalSet.number(address));
                        });
    }

    /**
     * @param server the Pod that the packets go to; null if it is none
     * @param protocol in lower case
     */
    boolean hasPort(@Nullable PolicyPod server, String protocol, int number) {
        return ports.isEmpty()
                || ports.stream()
                        .anyMatch(port ->
                                switch (port) {
                                    case RulePort.NumericPorts(var wanted, var numbers) ->
                                            wanted.equals(protocol) && numbers.contains(number);
                                    case RulePort.NamedPorts(var group) ->
                                            server != null
                                                    && group.portsOf(server)
                                                            .anyMatch(each ->
                                                                    each.protocol().equals(protocol)
                                                                            && each.number()
                                                                                    == number);
                                });
    }

    /** The rules of nftables, without what becomes of the packet. */
    List<String> matches(Direction way) {
        var anyPort =
                ports.isEmpty() ? List.of("") : ports.stream().map(PolicyRule::matches).toList();
        return peers.stream()
                .flatMap(peer -> anyPort.stream().map(port -> matches(peer, way) + port))
                .toList();
    }

    private static String matches(RulePeer peer, Direction way) {
        return switch (peer) {
            case RulePeer.AnyPeer() -> "";
            case RulePeer.PodPeer(var group) -> "%s @%s ".formatted(way.peer(), group.name());
            case RulePeer.IpBlockPeer(var addresses) ->
                    "%s %s ".formatted(way.peer(), addresses.expression());
        };
    }

    private static String matches(RulePort port) {
        return switch (port) {
            case RulePort.NumericPorts(var protocol, var numbers) ->
                    "%s dport %s ".formatted(protocol, numbers.expression());
            case RulePort.NamedPorts(var group) ->
                    "ip daddr . ip protocol . th dport @%s ".formatted(group.name());
        };
    }
}
