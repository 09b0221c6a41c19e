package dev.kaptan.api.engine.admission;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Which labels a node's agent may give its own node; upstream's {@code IsKubeletLabel}. */
final class KubeletLabels {

    private static final String RESTRICTED = "node-restriction.kubernetes.io";
    private static final List<String> OF_KUBERNETES = List.of("kubernetes.io", "k8s.io");
    private static final List<String> OF_AGENTS =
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

    private KubeletLabels() {}

    /** Labels that differ and that an agent may not change, in their order. */
    static Set<String> forbidden(JsonNode before, JsonNode after) {
        var changed = new TreeSet<>(before.propertyNames());
        changed.addAll(after.propertyNames());
        changed.removeIf(label -> before.path(label).equals(after.path(label)) || isAgents(label));
        return changed;
    }

    private static boolean isAgents(String label) {
        int slash = label.indexOf('/');
        String domain = slash < 0 ? "" : label.substring(0, slash);
        if (isIn(domain, List.of(RESTRICTED))) {
            return false;
        }
        return !isIn(domain, OF_KUBERNETES) || KNOWN.contains(label) || isIn(domain, OF_AGENTS);
    }

    private static boolean isIn(String domain, List<String> parents) {
        return parents.stream()
                .anyMatch(parent -> domain.equals(parent) || domain.endsWith("." + parent));
    }
}
