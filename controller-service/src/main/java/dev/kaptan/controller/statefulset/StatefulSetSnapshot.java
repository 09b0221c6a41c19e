package dev.kaptan.controller.statefulset;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;

/**
 * A StatefulSet and its Pods at one instant.
 *
 * @param current name of the revision that Pods have before the roll-out
 * @param update name of the revision of the template
 */
record StatefulSetSnapshot(StatefulSet set, List<Pod> pods, String current, String update, Instant now) {
    /** Carries the name of the revision that a Pod was made of. */
    static final String REVISION = "controller-revision-hash";

    StatefulSetSnapshot {
        pods = List.copyOf(pods);
    }

    StatefulSetSpec spec() {
        return set.getSpec();
    }

    int replicas() {
        return or(spec().getReplicas(), 1);
    }

    int first() {
        return spec().getOrdinals() == null ? 0 : or(spec().getOrdinals().getStart(), 0);
    }

    /** Compares differences: the first ordinal may be the greatest number that there is. */
    boolean wants(int ordinal) {
        return first() <= ordinal && ordinal - first() < replicas();
    }

    /** Whether one Pod waits for the other. */
    boolean ordered() {
        return !"Parallel".equals(spec().getPodManagementPolicy());
    }

    boolean onDelete() {
        var strategy = spec().getUpdateStrategy();
        return strategy != null && "OnDelete".equals(strategy.getType());
    }

    @Nullable RollingUpdateStatefulSetStrategy rolling() {
        var strategy = spec().getUpdateStrategy();
        return strategy == null ? null : strategy.getRollingUpdate();
    }

    int partition() {
        var rolling = rolling();
        return rolling == null ? 0 : or(rolling.getPartition(), 0);
    }

    static int or(@Nullable Integer value, int otherwise) {
        return value == null ? otherwise : value;
    }

    static boolean running(Pod pod) {
        return PodState.phase(pod).equals("Running") && PodState.ready(pod);
    }

    boolean available(Pod pod) {
        return running(pod) && PodState.available(pod, or(spec().getMinReadySeconds(), 0), now);
    }

    boolean healthy(@Nullable Pod pod) {
        return pod != null && running(pod) && !OwnerReferences.terminating(pod);
    }

    static String revision(Pod pod) {
        var labels = pod.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(REVISION, "");
    }

    /** The revision of a Pod that is made for an ordinal now. */
    String revisionFor(int ordinal) {
        return !onDelete() && ordinal - first() < partition() ? current : update;
    }
}
