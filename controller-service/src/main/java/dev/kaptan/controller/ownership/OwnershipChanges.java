package dev.kaptan.controller.ownership;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;

import java.util.ArrayList;
import java.util.List;

/**
 * The objects that an owner keeps, adopts and releases.
 *
 * @param owned objects that the owner controls and that match its selector
 * @param adopt orphans that match the selector
 * @param release objects that the owner controls but that no longer match
 */
record OwnershipChanges<T extends HasMetadata>(List<T> owned, List<T> adopt, List<T> release) {
    OwnershipChanges {
        owned = List.copyOf(owned);
        adopt = List.copyOf(adopt);
        release = List.copyOf(release);
    }

    /**
     * Classifies candidate objects as owned, to adopt or to release. A terminating owner neither
     * adopts nor releases.
     *
     * @param candidates objects in the owner's namespace; must include those that it controls and
     *     all orphans
     */
    static <T extends HasMetadata> OwnershipChanges<T> classify(
            List<T> candidates, HasMetadata owner, LabelSelector selector) {
        var uid = owner.getMetadata().getUid();
        boolean leaving = OwnerReferences.isTerminating(owner);
        var owned = new ArrayList<T>();
        var adopt = new ArrayList<T>();
        var release = new ArrayList<T>();
        for (var candidate : candidates) {
            boolean matches = LabelSelectors.matches(selector, candidate.getMetadata().getLabels());
            var controller = OwnerReferences.controllerOf(candidate);
            boolean fixed = leaving || OwnerReferences.isTerminating(candidate);
            if (controller == null) {
                if (matches && !fixed) {
                    adopt.add(candidate);
                }
            } else if (controller.getUid().equals(uid)) {
                if (matches) {
                    owned.add(candidate);
                } else if (!fixed) {
                    release.add(candidate);
                }
            }
        }
        return new OwnershipChanges<>(owned, adopt, release);
    }
}
