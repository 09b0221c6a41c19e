package dev.kaptan.controller.statefulset;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * With whom a claim is deleted (KEP-1847): with its set, with a Pod that is scaled away, or never.
 */
final class PvcRetentionPolicy {
    private PvcRetentionPolicy() {}

    /** The owner references that a claim of a Pod should have; those of others are kept. */
    static List<OwnerReference> references(StatefulSetSnapshot state, Pod pod, PersistentVolumeClaim claim) {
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

    private static @Nullable HasMetadata owner(StatefulSetSnapshot state, Pod pod) {
        var policy = state.spec().getPersistentVolumeClaimRetentionPolicy();
        boolean scaledAway = !state.wants(PodOrdinal.of(state.set(), pod));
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

    /** Whether a claim goes with an earlier Pod of the name, so that no new one may use it. */
    static boolean leaves(String pod, PersistentVolumeClaim claim) {
        return OwnerReferences.terminating(claim)
                || claim.getMetadata().getOwnerReferences().stream()
                        .anyMatch(
                                each -> each.getKind().equals("Pod") && each.getName().equals(pod));
    }
}
