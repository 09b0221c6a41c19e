package dev.kaptan.api.engine.admission;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Determines which labels a kubelet may set on its own Node, like upstream's {@code
 * IsKubeletLabel}.
 */
final class KubeletLabelPolicy {

    private static final String RESTRICTED = "node-restriction.kubernetes.io";
    private static final List<String> KUBERNETES_DOMAINS = List.of("kubernetes.io", "k8s.io");
    private static final List<String> KUBELET_DOMAINS =
            List.of("kubelet.kubernetes.io", "node.kubernetes.io");
    private static final Set<String> KNOWN =
            Set.of(
                    "kubernetes.io/hostname",
                    "kubernetes.io/os",
                    "kubernetes.io/arch",
                    "topology.kubernetes.io/zone",
                    "topology.kubernetes.io/region",
                    "failure-domain.beta.kubernetes.io/zone",
                    "failure-domain.beta.kubernetes.io/region",
                    "beta.kubernetes.io/instance-type",
                    "beta.kubernetes.io/os",
                    "beta.kubernetes.io/arch");

    private KubeletLabelPolicy() {}

    /** Returns the changed labels that a kubelet may not modify, sorted. */
    static Set<String> forbidden(JsonNode before, JsonNode after) {
        var changed = new TreeSet<>(before.propertyNames());
        changed.addAll(after.propertyNames());
        changed.removeIf(label ->
                before.path(label).equals(after.path(label)) || isAllowedForKubelet(label));
        return changed;
    }

    private static boolean isAllowedForKubelet(String label) {
        int slash = label.indexOf('/');
        String domain = slash < 0 ? "" : label.substring(0, slash);
        if (isIn(domain, List.of(RESTRICTED))) {
            return false;
        }
        return !isIn(domain, KUBERNETES_DOMAINS)
                || KNOWN.contains(label)
                || isIn(domain, KUBELET_DOMAINS);
    }

    private static boolean isIn(String domain, List<String> parents) {
        return parents.stream()
                .anyMatch(parent -> domain.equals(parent) || domain.endsWith("." + parent));
    }
}
