package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.NftChain;

import java.util.List;
import java.util.stream.Stream;

/**
 * The nftables chain shared by all Pods with the same policy rules.
 *
 * @param rules the nftables rules; the last one drops all remaining packets
 * @param policyRules the NetworkPolicy rules from which {@code rules} were generated
 * @param name the chain name, which is unique for each distinct list of rules
 */
record PolicyChain(List<String> rules, List<PolicyRule> policyRules, String name)
        implements NftChain {

    static PolicyChain of(TrafficDirection direction, List<PolicyRule> policyRules) {
        var passing =
                policyRules.stream()
                        .flatMap(policyRule -> policyRule.matches(direction).stream())
                        .map(match -> match + "return")
                        .distinct()
                        .sorted()
                        .toList();
        var name = direction.map() + "_" + NftPodSet.hash(String.join("\n", passing));
        var rules = Stream.concat(passing.stream(), Stream.of("drop")).toList();
        return new PolicyChain(rules, policyRules, name);
    }

    /** Compares only the name, so that policies with the same nftables rules share a chain. */
    @Override
    public boolean equals(Object other) {
        return other instanceof PolicyChain policyChain && policyChain.name.equals(name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public int rank() {
        return 1;
    }
}
