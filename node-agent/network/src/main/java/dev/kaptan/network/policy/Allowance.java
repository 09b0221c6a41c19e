package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.Addresses;
import dev.kaptan.network.proxy.Structure;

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
record Allowance(List<Peer> peers, List<Port> ports) {

    Allowance {
        peers = List.copyOf(peers);
        ports = List.copyOf(ports);
    }

    /** Who is at the other end. */
    sealed interface Peer {

        record Anybody() implements Peer {}

        record Pods(Group.Selected group) implements Peer {}

        record Blocks(RangeSet addresses) implements Peer {}
    }

    /** Where the packets go, whichever end is judged. */
    sealed interface Port {

        /**
         * @param protocol in lower case
         */
        record Numbers(String protocol, RangeSet numbers) implements Port {}

        record Named(Group.Named group) implements Port {}
    }

    /** The sets whose elements depend on Pods. */
    Stream<Group> groups() {
        return structures().filter(Group.class::isInstance).map(Group.class::cast);
    }

    /** All sets that {@link #matches} refers to. */
    Stream<Structure> structures() {
        return Stream.concat(
                peers.stream().flatMap(Allowance::structures),
                ports.stream().flatMap(Allowance::structures));
    }

    private static Stream<Structure> structures(Peer peer) {
        return switch (peer) {
            case Peer.Anybody() -> Stream.of();
            case Peer.Pods(var group) -> Stream.of(group);
            case Peer.Blocks(var addresses) -> addresses.structures();
        };
    }

    private static Stream<Structure> structures(Port port) {
        return switch (port) {
            case Port.Numbers numbers -> numbers.numbers().structures();
            case Port.Named(var group) -> Stream.of(group);
        };
    }

    /**
     * @param pod at that address; null if there is none
     */
    boolean hasPeer(String address, @Nullable PodFacts pod, Map<String, String> namespaceLabels) {
        return peers.stream()
                .anyMatch(peer ->
                        switch (peer) {
                            case Peer.Anybody() -> true;
                            case Peer.Pods(var group) ->
                                    pod != null && group.has(pod, namespaceLabels);
                            case Peer.Blocks(var addresses) ->
                                    Addresses.isAddress(address)
                                            && addresses.contains(RangeSet.number(address));
                        });
    }

    /**
     * @param server the Pod that the packets go to; null if it is none
     * @param protocol in lower case
     */
    boolean hasPort(@Nullable PodFacts server, String protocol, int number) {
        return ports.isEmpty()
                || ports.stream()
                        .anyMatch(port ->
                                switch (port) {
                                    case Port.Numbers(var wanted, var numbers) ->
                                            wanted.equals(protocol) && numbers.contains(number);
                                    case Port.Named(var group) ->
                                            server != null
                                                    && group.portsOf(server)
                                                            .anyMatch(each ->
                                                                    each.protocol().equals(protocol)
                                                                            && each.number()
                                                                                    == number);
                                });
    }

    /** The rules of nftables, without what becomes of the packet. */
    List<String> matches(Way way) {
        var anyPort =
                ports.isEmpty() ? List.of("") : ports.stream().map(Allowance::matches).toList();
        return peers.stream()
                .flatMap(peer -> anyPort.stream().map(port -> matches(peer, way) + port))
                .toList();
    }

    private static String matches(Peer peer, Way way) {
        return switch (peer) {
            case Peer.Anybody() -> "";
            case Peer.Pods(var group) -> "%s @%s ".formatted(way.peer(), group.name());
            case Peer.Blocks(var addresses) ->
                    "%s %s ".formatted(way.peer(), addresses.expression());
        };
    }

    private static String matches(Port port) {
        return switch (port) {
            case Port.Numbers(var protocol, var numbers) ->
                    "%s dport %s ".formatted(protocol, numbers.expression());
            case Port.Named(var group) ->
                    "ip daddr . ip protocol . th dport @%s ".formatted(group.name());
        };
    }
}
