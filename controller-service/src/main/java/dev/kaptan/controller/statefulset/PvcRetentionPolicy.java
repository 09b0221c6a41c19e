package dev.kaptan.controller.statefulset;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Applies the PVC retention policy (KEP-1847) by choosing each claim's owner: the StatefulSet, a
 * Pod that is being scaled down, or none.
 */
final class PvcRetentionPolicy {
    private PvcRetentionPolicy() {}

    /**
     * Returns the owner references that a Pod's claim should have; unrelated references are kept.
     */
    static List<OwnerReference> references(
            StatefulSetSyncState state, Pod pod, PersistentVolumeClaim claim) {
        var references = new ArrayList<OwnerReference>();
        for (var reference : claim.getMetadata().getOwnerReferences()) {
            var uid = reference.getUid();
            if (!uid.equals(state.set().getMetadata().getUid())
                    && !uid.equals(pod.getMetadata().getUid())) {
                references.add(reference);
            }
        }
        var owner = owner(state, pod);
        boolean controlled =
                references.stream().anyMatch(each -> Boolean.TRUE.equals(each.getController()));
        if (owner != null && !controlled) {
            references.add(OwnerReferences.controllerReference(owner));
        }
        return references;
    }

    /**
     * Returns the owner references of a claim that is created for a Pod within the replica count.
     */
    static List<OwnerReference> initialReferences(StatefulSet set) {
        return deletes(set.getSpec().getPersistentVolumeClaimRetentionPolicy(), false)
                ? List.of(OwnerReferences.controllerReference(set))
                : List.of();
    }

    private static @Nullable HasMetadata owner(StatefulSetSyncState state, Pod pod) {
        var policy = state.spec().getPersistentVolumeClaimRetentionPolicy();
        boolean scaledAway = !state.isInRange(PodOrdinal.of(state.set(), pod));
        if (scaledAway && deletes(policy, true)) {
            return pod;
        }
        return deletes(policy, false) ? state.set() : null;
    }

    private static boolean deletes(
            @Nullable StatefulSetPersistentVolumeClaimRetentionPolicy policy, boolean scaled) {
        return policy != null
                && "Delete".equals(scaled ? policy.getWhenScaled() : policy.getWhenDeleted());
    }

    /**
     * Returns whether a claim is terminating or is owned by an earlier Pod with this name. A new
     * Pod must not use such a claim.
     */
    static boolean isStale(String pod, PersistentVolumeClaim claim) {
        return OwnerReferences.isTerminating(claim)
                || claim.getMetadata().getOwnerReferences().stream()
                        .anyMatch(
                                each -> each.getKind().equals("Pod") && each.getName().equals(pod));
    }
}
