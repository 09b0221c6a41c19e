package dev.kaptan.network.policy;

import dev.kaptan.network.policy.PolicyRule.RulePeer;
import dev.kaptan.network.policy.PolicyRule.RulePort;
import dev.kaptan.network.proxy.NftElement;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.NftObject;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Evaluates the planned nftables table as the kernel would. */
record SimulatedTable(Set<NftElement> elements, Map<String, NftObject> structures) {

    static SimulatedTable of(Collection<List<NftElementClaim>> claims) {
        var elements = new HashSet<NftElement>();
        var structures = new HashMap<String, NftObject>();
        for (var some : claims) {
            for (var claim : some) {
                elements.addAll(claim.elements());
                claim.structures().forEach(each -> structures.put(each.name(), each));
            }
        }
        return new SimulatedTable(elements, structures);
    }

    boolean allows(Packet packet) {
        return !structures.containsKey("policies")
                || packet.from().equals(packet.to())
                || (passes(TrafficDirection.EGRESS, packet.from(), packet.to(), packet)
                        && passes(TrafficDirection.INGRESS, packet.to(), packet.from(), packet));
    }

    private boolean passes(TrafficDirection direction, String own, String other, Packet packet) {
        var policyChain =
                elements.stream()
                        .filter(each ->
                                each.set().equals(direction.map()) && each.key().equals(own))
                        .map(NftElement::value)
                        .toList();
        if (policyChain.isEmpty()) {
            return true;
        }
        if (policyChain.size() > 1) {
            throw new IllegalStateException(own + " has several places: " + policyChain);
        }
        var chain = (PolicyChain) structures.get(policyChain.getFirst().replace("goto ", ""));
        return chain.policyRules().stream()
                .anyMatch(each ->
                        each.peers().stream().anyMatch(peer -> isPeer(peer, other))
                                && (each.ports().isEmpty()
                                        || each.ports().stream()
                                                .anyMatch(port -> isPort(port, packet))));
    }

    private boolean isPeer(RulePeer peer, String address) {
        return switch (peer) {
            case RulePeer.AnyPeer() -> true;
            case RulePeer.PodPeer(var podSet) -> has(podSet, address);
            case RulePeer.IpBlockPeer(var addresses) ->
                    addresses.contains(NftIntervalSet.number(address));
        };
    }

    private boolean isPort(RulePort port, Packet packet) {
        var protocol = packet.protocol().toLowerCase(java.util.Locale.ROOT);
        return switch (port) {
            case RulePort.NumericPorts(var desired, var numbers) ->
                    desired.equals(protocol) && numbers.contains(BigInteger.valueOf(packet.port()));
            case RulePort.NamedPorts(var podSet) ->
                    has(podSet, packet.to() + " . " + protocol + " . " + packet.port());
        };
    }

    private boolean has(NftPodSet podSet, String key) {
        if (!structures.containsKey(podSet.name())) {
            throw new IllegalStateException("the set " + podSet.name() + " is missing");
        }
        return elements.contains(NftElement.of(podSet.name(), key));
    }
}
