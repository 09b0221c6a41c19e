package dev.kaptan.network.policy;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.network.proxy.NftElement;
import dev.kaptan.network.proxy.NftObject;
import dev.kaptan.network.proxy.RuleClaim;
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

/** A set of the table that Pods belong to, shared by all policies that speak of the same Pods. */
sealed interface PodSet extends NftObject {

    /** What a Pod has in the set; nothing where it does not belong there. */
    List<RuleClaim> claims(PolicyPod pod, Map<String, String> namespaceLabels);

    /** The only namespace that it has Pods of; null if there may be several. */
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
     * One peer of a rule.
     *
     * @param namespaces null for the namespace of the policy
     */
    record PeerSelector(@Nullable LabelSelector namespaces, LabelSelector pods) {}

    /**
     * Pods that at least one of the selectors selects.
     *
     * @param home the namespace of the policy
     */
    record SelectorSet(String home, List<PeerSelector> selectors, String name) implements PodSet {

        static SelectorSet of(String home, List<PeerSelector> selectors) {
            var content = new TreeSet<String>();
            for (var each : selectors) {
                var namespaces = each.namespaces();
                content.add(
                        (namespaces == null ? home : "/" + text(namespaces))
                                + "/"
                                + text(each.pods()));
            }
            return new SelectorSet(
                    home, List.copyOf(selectors), "selected_" + hash(String.join("\n", content)));
        }

        @Override
        public @Nullable String namespace() {
            return selectors.stream().allMatch(each -> each.namespaces() == null) ? home : null;
        }

        boolean has(PolicyPod pod, Map<String, String> namespaceLabels) {
            for (var each : selectors) {
                var namespaces = each.namespaces();
                if ((namespaces == null
                                ? pod.namespace().equals(home)
                                : LabelSelectors.matches(namespaces, namespaceLabels))
                        && LabelSelectors.matches(each.pods(), pod.labels())) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public List<RuleClaim> claims(PolicyPod pod, Map<String, String> namespaceLabels) {
            return has(pod, namespaceLabels)
                    ? List.of(RuleClaim.shared(NftElement.of(name, pod.address()), this))
                    : List.of();
        }

        @Override
        public String create(String table) {
            return "add set %s %s { type ipv4_addr; }\n".formatted(table, name);
        }

        /** The name stands for the selectors, which are expensive to compare. */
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
     * Ports that Pods call by one of the names, each with the Pod's address.
     *
     * @param ports as {@link #key} writes them
     */
    record NamedPortSet(Set<String> ports, String name) implements PodSet {

        static NamedPortSet of(Set<String> ports) {
            return new NamedPortSet(Set.copyOf(ports), "named_" + hash(new TreeSet<>(ports).toString()));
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
        public List<RuleClaim> claims(PolicyPod pod, Map<String, String> namespaceLabels) {
            return portsOf(pod)
                    .map(each ->
                            "%s . %s . %d".formatted(pod.address(), each.protocol(), each.number()))
                    .map(key -> RuleClaim.shared(NftElement.of(name, key), this))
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

    /** Short enough for a name, long enough never to meet its like. */
    static String hash(String content) {
        return HexFormat.of().formatHex(Sha256.of(content), 0, 10);
    }
}
