package dev.kaptan.controller.statefulset;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;

/**
 * The inputs for planning one sync of a StatefulSet.
 *
 * @param current the name of the revision from before the rollout
 * @param update the name of the revision that is being rolled out
 */
record StatefulSetSyncState(
        StatefulSet set, List<Pod> pods, String current, String update, Instant now) {
    /** The label with the name of the revision that a Pod was created from. */
    static final String REVISION = "controller-revision-hash";

    StatefulSetSyncState {
        pods = List.copyOf(pods);
    }

    StatefulSetSpec spec() {
        return set.getSpec();
    }

    int replicas() {
        return orDefault(spec().getReplicas(), 1);
    }

    int startOrdinal() {
        return spec().getOrdinals() == null ? 0 : orDefault(spec().getOrdinals().getStart(), 0);
    }

    /** Returns whether the ordinal belongs to a desired replica. */
    boolean isInRange(int ordinal) {
        return startOrdinal() <= ordinal && ordinal - startOrdinal() < replicas();
    }

    /** Returns whether the Pod management policy is OrderedReady. */
    boolean isOrdered() {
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
        return rolling == null ? 0 : orDefault(rolling.getPartition(), 0);
    }

    static int orDefault(@Nullable Integer value, int otherwise) {
        return value == null ? otherwise : value;
    }

    static boolean isRunningAndReady(Pod pod) {
        return PodStatusQueries.phase(pod).equals("Running") && PodStatusQueries.isReady(pod);
    }

    boolean isAvailable(Pod pod) {
        return isRunningAndReady(pod)
                && PodStatusQueries.isAvailable(
                        pod, orDefault(spec().getMinReadySeconds(), 0), now);
    }

    boolean isHealthy(@Nullable Pod pod) {
        return pod != null && isRunningAndReady(pod) && !OwnerReferences.isTerminating(pod);
    }

    static String revision(Pod pod) {
        var labels = pod.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(REVISION, "");
    }

    /** Returns the revision that a new Pod with this ordinal gets. */
    String revisionFor(int ordinal) {
        return !onDelete() && ordinal - startOrdinal() < partition() ? current : update;
    }
}
