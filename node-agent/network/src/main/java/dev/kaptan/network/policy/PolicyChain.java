package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.NftChain;

import java.util.List;
import java.util.stream.Stream;

/**
 * The chain of Pods that the same rules hold for.
 *
 * @param rules the last one drops the others' packets
 * @param allowances that they come from
 * @param name the same for the same rules alone
 */
record PolicyChain(List<String> rules, List<PolicyRule> allowances, String name) implements NftChain {

    static PolicyChain of(Direction way, List<PolicyRule> allowances) {
        var passing =
                allowances.stream()
                        .flatMap(allowance -> allowance.matches(way).stream())
                        .map(match -> match + "return")
                        .distinct()
                        .sorted()
                        .toList();
        var name = way.map() + "_" + PodSet.hash(String.join("\n", passing));
        var rules = Stream.concat(passing.stream(), Stream.of("drop")).toList();
        return new PolicyChain(rules, allowances, name);
    }

    /** The rules alone count: other policies may say the same. */
    @Override
    public boolean equals(Object other) {
        return other instanceof PolicyChain verdicts && verdicts.name.equals(name);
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
