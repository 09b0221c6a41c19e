package dev.kaptan.agent.admission;

import dev.kaptan.agent.admission.PredicateFailure.InsufficientResource;
import dev.kaptan.agent.admission.PredicateFailure.NodeMismatch;
import dev.kaptan.agent.admission.PredicateFailure.UnsupportedPod;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.placement.NodeSelectors;
import dev.kaptan.client.placement.Tolerations;
import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.client.resource.ResourceLists;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds the reasons a Pod cannot run on its node. The order of the checks and the messages match
 * the kubelet's {@code predicateAdmitHandler} in 1.36.
 */
final class AdmissionPredicates {
    static final String PODS = "pods";

    private final Pod pod;
    private final Node node;
    private final Collection<AdmittedPod> others;

    private AdmissionPredicates(Pod pod, Node node, Collection<AdmittedPod> others) {
        this.pod = pod;
        this.node = node;
        this.others = others;
    }

    /** Returns all failures, or none if the Pod may run. The first one is reported to users. */
    static List<PredicateFailure> of(Pod pod, Node node, Collection<AdmittedPod> others) {
        return new AdmissionPredicates(pod, node, others).find();
    }

    private List<PredicateFailure> find() {
        var unsupported = unsupported();
        if (unsupported != null) {
            return List.of(unsupported);
        }
        var found = new ArrayList<PredicateFailure>(insufficientResources());
        if (!NodeSelectors.match(pod.getSpec(), node)) {
            found.add(
                    new NodeMismatch(
                            "NodeAffinity", "node(s) didn't match Pod's node affinity/selector"));
        }
        if (hasPortConflict()) {
            found.add(
                    new NodeMismatch(
                            "NodePorts",
                            "node(s) didn't have free ports for the requested pod ports"));
        }
        if (!PodAccessors.isStatic(pod) && hasUntoleratedTaint()) {
            found.add(
                    new NodeMismatch(
                            "TaintToleration", "node(s) had taints that the pod didn't tolerate"));
        }
        return found;
    }

    private @Nullable PredicateFailure unsupported() {
        var labels = pod.getMetadata().getLabels();
        var label = labels == null ? null : labels.get("kubernetes.io/os");
        if (label != null && !label.equals("linux")) {
            return new UnsupportedPod(
                    "PodOSSelectorNodeLabelDoesNotMatch",
                    "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label");
        }
        var os = pod.getSpec().getOs();
        if (os != null && !"linux".equals(os.getName())) {
            return new UnsupportedPod(
                    "PodOSNotSupported",
                    "Failed to admit pod as the OS field doesn't match node OS");
        }
        var security = pod.getSpec().getSecurityContext();
        var features = node.getStatus().getFeatures();
        boolean supportsStrict =
                features != null && Boolean.TRUE.equals(features.getSupplementalGroupsPolicy());
        return security != null
                        && "Strict".equals(security.getSupplementalGroupsPolicy())
                        && !supportsStrict
                ? new UnsupportedPod(
                        "SupplementalGroupsPolicyNotSupported",
                        "SupplementalGroupsPolicy=Strict is not supported in this node")
                : null;
    }

    private List<InsufficientResource> insufficientResources() {
        var capacity = ResourceLists.resources(node.getStatus().getAllocatable());
        var podRequests = PodRequests.of(pod);
        var names = new ArrayList<>(List.of(PODS, "cpu", "memory", "ephemeral-storage"));
        names.addAll(new TreeSet<>(podRequests.extended().keySet()));
        var found = new ArrayList<InsufficientResource>();
        for (var name : names) {
            long desired = name.equals(PODS) ? 1 : podRequests.get(name);
            long used = others.stream().mapToLong(other -> other.amount(name)).sum();
            // Skips extended resources that the node lacks; upstream treats them as cluster-level
            // resources.
            boolean foreign =
                    ComputeResourceAmounts.isExtended(name)
                            && !capacity.extended().containsKey(name);
            if (desired > 0
                    && !foreign
                    && !PodAccessors.isProvidedByClaim(pod, name)
                    && desired > capacity.get(name) - used) {
                found.add(new InsufficientResource(name, desired, used, capacity.get(name)));
            }
        }
        return found;
    }

    private boolean hasPortConflict() {
        var desired = HostPort.of(pod);
        return !desired.isEmpty()
                && others.stream()
                        .flatMap(other -> HostPort.of(other.pod()).stream())
                        .anyMatch(taken -> desired.stream().anyMatch(taken::conflictsWith));
    }

    /**
     * Returns whether the node has a NoExecute taint that the Pod does not tolerate. Like the
     * kubelet, ignores other effects.
     */
    private boolean hasUntoleratedTaint() {
        return node.getSpec() != null
                && node.getSpec().getTaints().stream()
                        .filter(taint -> "NoExecute".equals(taint.getEffect()))
                        .anyMatch(taint ->
                                !Tolerations.anyTolerates(pod.getSpec().getTolerations(), taint));
    }
}
