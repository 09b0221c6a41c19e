package dev.kaptan.network.policy;

import dev.kaptan.network.policy.Allowance.Peer;
import dev.kaptan.network.policy.Allowance.Port;
import dev.kaptan.network.proxy.Claim;
import dev.kaptan.network.proxy.Element;
import dev.kaptan.network.proxy.Structure;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Goes through the planned table as the kernel does. */
record Table(Set<Element> elements, Map<String, Structure> structures) {

    static Table of(Collection<List<Claim>> claims) {
        var elements = new HashSet<Element>();
        var structures = new HashMap<String, Structure>();
        for (var some : claims) {
            for (var claim : some) {
                elements.addAll(claim.elements());
                claim.structures().forEach(each -> structures.put(each.name(), each));
            }
        }
        return new Table(elements, structures);
    }

    boolean lets(Packet packet) {
        return !structures.containsKey("policies")
                || packet.from().equals(packet.to())
                || (passes(Way.LEAVING, packet.from(), packet.to(), packet)
                        && passes(Way.ARRIVING, packet.to(), packet.from(), packet));
    }

    private boolean passes(Way way, String own, String other, Packet packet) {
        var verdicts =
                elements.stream()
                        .filter(each -> each.set().equals(way.map()) && each.key().equals(own))
                        .map(Element::value)
                        .toList();
        if (verdicts.isEmpty()) {
            return true;
        }
        if (verdicts.size() > 1) {
            throw new IllegalStateException(own + " has several places: " + verdicts);
        }
        var chain = (Verdicts) structures.get(verdicts.getFirst().replace("goto ", ""));
        return chain.allowances().stream()
                .anyMatch(each ->
                        each.peers().stream().anyMatch(peer -> isPeer(peer, other))
                                && (each.ports().isEmpty()
                                        || each.ports().stream()
                                                .anyMatch(port -> isPort(port, packet))));
    }

    private boolean isPeer(Peer peer, String address) {
        return switch (peer) {
            case Peer.Anybody() -> true;
            case Peer.Pods(var group) -> has(group, address);
            case Peer.Blocks(var addresses) -> addresses.contains(RangeSet.number(address));
        };
    }

    private boolean isPort(Port port, Packet packet) {
        var protocol = packet.protocol().toLowerCase(java.util.Locale.ROOT);
        return switch (port) {
            case Port.Numbers(var wanted, var numbers) ->
                    wanted.equals(protocol) && numbers.contains(packet.port());
            case Port.Named(var group) ->
                    has(group, packet.to() + " . " + protocol + " . " + packet.port());
        };
    }

    private boolean has(Group group, String key) {
        if (!structures.containsKey(group.name())) {
            throw new IllegalStateException("the set " + group.name() + " is missing");
        }
        return elements.contains(Element.of(group.name(), key));
    }
}
