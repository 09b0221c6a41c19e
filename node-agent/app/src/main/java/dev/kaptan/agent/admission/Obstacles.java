package dev.kaptan.agent.admission;

import dev.kaptan.agent.admission.Obstacle.Mismatch;
import dev.kaptan.agent.admission.Obstacle.Shortage;
import dev.kaptan.agent.admission.Obstacle.Unsupported;
import dev.kaptan.agent.spec.Amounts;
import dev.kaptan.agent.spec.PodFacts;
import dev.kaptan.agent.spec.PodRequests;
import dev.kaptan.client.placement.NodeSelectors;
import dev.kaptan.client.placement.Tolerations;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds what keeps a Pod from running on its node. Pure; the order and the words are those of the
 * kubelet's {@code predicateAdmitHandler} in 1.36.
 */
final class Obstacles {
    static final String PODS = "pods";

    private final Pod pod;
    private final Node node;
    private final Collection<Resident> others;

    private Obstacles(Pod pod, Node node, Collection<Resident> others) {
        this.pod = pod;
        this.node = node;
        this.others = others;
    }

    /** The first one is what users are told; empty for a Pod that may run. */
    static List<Obstacle> of(Pod pod, Node node, Collection<Resident> others) {
        return new Obstacles(pod, node, others).find();
    }

    private List<Obstacle> find() {
        var unsupported = unsupported();
        if (unsupported != null) {
            return List.of(unsupported);
        }
        var found = new ArrayList<Obstacle>(shortages());
        if (!NodeSelectors.match(pod.getSpec(), node)) {
            found.add(
                    new Mismatch(
                            "NodeAffinity", "node(s) didn't match Pod's node affinity/selector"));
        }
        if (portIsTaken()) {
            found.add(
                    new Mismatch(
                            "NodePorts",
                            "node(s) didn't have free ports for the requested pod ports"));
        }
        if (!PodFacts.isStatic(pod) && mustLeave()) {
            found.add(
                    new Mismatch(
                            "TaintToleration", "node(s) had taints that the pod didn't tolerate"));
        }
        return found;
    }

    private @Nullable Obstacle unsupported() {
        var labels = pod.getMetadata().getLabels();
        var label = labels == null ? null : labels.get("kubernetes.io/os");
        if (label != null && !label.equals("linux")) {
            return new Unsupported(
                    "PodOSSelectorNodeLabelDoesNotMatch",
                    "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label");
        }
        var os = pod.getSpec().getOs();
        if (os != null && !"linux".equals(os.getName())) {
            return new Unsupported(
                    "PodOSNotSupported",
                    "Failed to admit pod as the OS field doesn't match node OS");
        }
        var security = pod.getSpec().getSecurityContext();
        return security != null && "Strict".equals(security.getSupplementalGroupsPolicy())
                ? new Unsupported(
                        "SupplementalGroupsPolicyNotSupported",
                        "SupplementalGroupsPolicy=Strict is not supported in this node")
                : null;
    }

    private List<Shortage> shortages() {
        var capacity = Amounts.of(node.getStatus().getAllocatable());
        var wants = PodRequests.of(pod);
        var names = new ArrayList<>(List.of(PODS, "cpu", "memory", "ephemeral-storage"));
        names.addAll(new TreeSet<>(wants.others().keySet()));
        var found = new ArrayList<Shortage>();
        for (var name : names) {
            long wanted = name.equals(PODS) ? 1 : wants.of(name);
            long used = others.stream().mapToLong(other -> other.amount(name)).sum();
            // Those that the node does not have are resources of the whole cluster, as upstream.
            boolean foreign = Amounts.isExtended(name) && !capacity.others().containsKey(name);
            if (wanted > 0 && !foreign && wanted > capacity.of(name) - used) {
                found.add(new Shortage(name, wanted, used, capacity.of(name)));
            }
        }
        return found;
    }

    private boolean portIsTaken() {
        var wanted = HostPort.of(pod);
        return !wanted.isEmpty()
                && others.stream()
                        .flatMap(other -> HostPort.of(other.pod()).stream())
                        .anyMatch(taken -> wanted.stream().anyMatch(taken::conflictsWith));
    }

    /** The kubelet minds only taints that would have the Pod leave again. */
    private boolean mustLeave() {
        return node.getSpec() != null
                && node.getSpec().getTaints().stream()
                        .filter(taint -> "NoExecute".equals(taint.getEffect()))
                        .anyMatch(
                                taint -> !Tolerations.cover(pod.getSpec().getTolerations(), taint));
    }
}
