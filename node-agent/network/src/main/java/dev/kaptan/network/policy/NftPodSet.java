package dev.kaptan.network.policy;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.network.proxy.NftElement;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.NftObject;
import dev.kaptan.service.Sha256;

import io.fabric8.kubernetes.api.model.LabelSelector;

import org.jspecify.annotations.Nullable;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An nftables set of Pods, shared by all policies that select the same Pods. */
sealed interface NftPodSet extends NftObject {

    /** Returns the Pod's elements in the set, or an empty list if it is not a member. */
    List<NftElementClaim> claims(PolicyPod pod, Map<String, String> namespaceLabels);

    /** Returns the namespace that all members are in, or null if they may be in several. */
    @Nullable String namespace();

    @Override
    default int rank() {
        return 0;
    }

    @Override
    default String remove(String table) {
        return "delete set %s %s\n".formatted(table, name());
    }

    /**
     * The selectors of one NetworkPolicy peer.
     *
     * @param namespaces the namespace selector, or null for the policy's own namespace
     */
    record PeerSelector(@Nullable LabelSelector namespaces, LabelSelector pods) {}

    /**
     * The Pods that match at least one selector.
     *
     * @param policyNamespace the policy's namespace
     */
    record SelectorSet(String policyNamespace, List<PeerSelector> selectors, String name)
            implements NftPodSet {

        static SelectorSet of(String policyNamespace, List<PeerSelector> selectors) {
            var content = new TreeSet<String>();
            for (var each : selectors) {
                var namespaces = each.namespaces();
                content.add(
                        (namespaces == null ? policyNamespace : "/" + text(namespaces))
                                + "/"
                                + text(each.pods()));
            }
            return new SelectorSet(
                    policyNamespace,
                    List.copyOf(selectors),
                    "selected_" + hash(String.join("\n", content)));
        }

        @Override
        public @Nullable String namespace() {
            return selectors.stream().allMatch(each -> each.namespaces() == null)
                    ? policyNamespace
                    : null;
        }

        boolean has(PolicyPod pod, Map<String, String> namespaceLabels) {
            for (var each : selectors) {
                var namespaces = each.namespaces();
                if ((namespaces == null
                                ? pod.namespace().equals(policyNamespace)
                                : LabelSelectors.matches(namespaces, namespaceLabels))
                        && LabelSelectors.matches(each.pods(), pod.labels())) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public List<NftElementClaim> claims(PolicyPod pod, Map<String, String> namespaceLabels) {
            return has(pod, namespaceLabels)
                    ? List.of(NftElementClaim.shared(NftElement.of(name, pod.address()), this))
                    : List.of();
        }

        @Override
        public String create(String table) {
            return "add set %s %s { type ipv4_addr; }\n".formatted(table, name);
        }

        /** Compares only the name, which identifies the selectors and is cheaper to compare. */
        @Override
        public boolean equals(Object other) {
            return other instanceof SelectorSet selected && selected.name.equals(name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }

        private static String text(LabelSelector selector) {
            var labels = selector.getMatchLabels();
            var all = new TreeSet<String>();
            selector.getMatchExpressions()
                    .forEach(each ->
                            all.add(
                                    each.getKey()
                                            + " "
                                            + each.getOperator()
                                            + " "
                                            + new TreeSet<>(each.getValues())));
            return (labels == null ? Map.of() : new TreeMap<>(labels)) + " " + all;
        }
    }

    /**
     * The set of Pod addresses and port numbers that a rule's named ports resolve to.
     *
     * @param ports the named ports, in the format of {@link #key}
     */
    record NamedPortSet(Set<String> ports, String name) implements NftPodSet {

        static NamedPortSet of(Set<String> ports) {
            return new NamedPortSet(
                    Set.copyOf(ports), "named_" + hash(new TreeSet<>(ports).toString()));
        }

        static String key(String protocol, String port) {
            return protocol + " " + port;
        }

        @Override
        public @Nullable String namespace() {
            return null;
        }

        Stream<PolicyPod.NamedPort> portsOf(PolicyPod pod) {
            return pod.ports().stream()
                    .filter(each -> ports.contains(key(each.protocol(), each.name())));
        }

        @Override
        public List<NftElementClaim> claims(PolicyPod pod, Map<String, String> namespaceLabels) {
            return portsOf(pod)
                    .map(each ->
                            "%s . %s . %d".formatted(pod.address(), each.protocol(), each.number()))
                    .map(key -> NftElementClaim.shared(NftElement.of(name, key), this))
                    .toList();
        }

        @Override
        public String create(String table) {
            return "add set %s %s { type ipv4_addr . inet_proto . inet_service; }\n"
                    .formatted(table, name);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof NamedPortSet named && named.name.equals(name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /** Returns a hash that is short enough for a set name and long enough to avoid collisions. */
    static String hash(String content) {
        return HexFormat.of().formatHex(Sha256.of(content), 0, 10);
    }
}
