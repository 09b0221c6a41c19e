package dev.kaptan.controller.daemonset;

import dev.kaptan.controller.ownership.PodControl;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the Pods of a DaemonSet. Each is pinned to its Node by node affinity, and the scheduler
 * binds it.
 */
final class DaemonPodFactory {
    /** The label with the hash of the revision that a Pod was created from. */
    static final String HASH = "controller-revision-hash";

    private static final String NAME = "metadata.name";
    private static final String CONDITION = "node.kubernetes.io/";

    private DaemonPodFactory() {}

    static Pod build(DaemonSet set, String node, String hash) {
        var template = set.getSpec().getTemplate();
        return new PodBuilder(PodControl.podOf(set, template))
                .editMetadata()
                .addToLabels(HASH, hash)
                .addToLabels(generationLabel(set))
                .endMetadata()
                .editSpec()
                .withAffinity(pinned(template.getSpec().getAffinity(), node))
                .withTolerations(tolerations(template.getSpec()))
                .endSpec()
                .build();
    }

    private static Map<String, String> generationLabel(DaemonSet set) {
        var annotations = set.getMetadata().getAnnotations();
        var generation =
                annotations == null
                        ? null
                        : annotations.get("deprecated.daemonset.template.generation");
        return generation == null ? Map.of() : Map.of("pod-template-generation", generation);
    }

    /** Returns the Node that a Pod is bound or pinned to, or null. */
    static @Nullable String nodeOf(Pod pod) {
        var name = pod.getSpec().getNodeName();
        if (name != null && !name.isEmpty()) {
            return name;
        }
        var affinity = pod.getSpec().getAffinity();
        var nodes = affinity == null ? null : affinity.getNodeAffinity();
        var required =
                nodes == null ? null : nodes.getRequiredDuringSchedulingIgnoredDuringExecution();
        if (required == null) {
            return null;
        }
        return required.getNodeSelectorTerms().stream()
                .flatMap(term -> term.getMatchFields().stream())
                .filter(field -> field.getKey().equals(NAME) && field.getOperator().equals("In"))
                .flatMap(field -> field.getValues().stream())
                .findFirst()
                .orElse(null);
    }

    /** Returns the template's affinity with this Node as the only required node selector term. */
    private static Affinity pinned(@Nullable Affinity affinity, String node) {
        var field = new NodeSelectorRequirement(NAME, "In", List.of(node));
        return (affinity == null ? new AffinityBuilder() : new AffinityBuilder(affinity))
                .editOrNewNodeAffinity()
                .withNewRequiredDuringSchedulingIgnoredDuringExecution()
                .withNodeSelectorTerms(new NodeSelectorTermBuilder().withMatchFields(field).build())
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity()
                .build();
    }

    /** Returns the template's tolerations plus those for Node conditions and cordoned Nodes. */
    static List<Toleration> tolerations(PodSpec template) {
        var tolerations = new ArrayList<>(template.getTolerations());
        add(tolerations, "not-ready", "NoExecute");
        add(tolerations, "unreachable", "NoExecute");
        add(tolerations, "disk-pressure", "NoSchedule");
        add(tolerations, "memory-pressure", "NoSchedule");
        add(tolerations, "pid-pressure", "NoSchedule");
        add(tolerations, "unschedulable", "NoSchedule");
        if (Boolean.TRUE.equals(template.getHostNetwork())) {
            add(tolerations, "network-unavailable", "NoSchedule");
        }
        return tolerations;
    }

    private static void add(List<Toleration> tolerations, String condition, String effect) {
        var toleration =
                new TolerationBuilder()
                        .withKey(CONDITION + condition)
                        .withOperator("Exists")
                        .withEffect(effect)
                        .build();
        tolerations.removeIf(each ->
                toleration.getKey().equals(each.getKey()) && effect.equals(each.getEffect()));
        tolerations.add(toleration);
    }
}
