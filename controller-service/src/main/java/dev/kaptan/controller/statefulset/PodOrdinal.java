package dev.kaptan.controller.statefulset;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Parses the ordinal at the end of a StatefulSet Pod's name. */
final class PodOrdinal {
    static final int NONE = -1;

    private PodOrdinal() {}

    /**
     * Returns the ordinal of one of the set's Pods, or {@link #NONE} if the name does not match.
     */
    static int of(HasMetadata set, HasMetadata pod) {
        var prefix = set.getMetadata().getName() + "-";
        var name = pod.getMetadata().getName();
        if (!name.startsWith(prefix)) {
            return NONE;
        }
        var digits = name.substring(prefix.length());
        try {
            int ordinal = Integer.parseInt(digits);
            // Suffixes such as +1 or 01 are not ordinals.
            return digits.equals(Integer.toString(ordinal)) && ordinal >= 0 ? ordinal : NONE;
        } catch (NumberFormatException otherName) {
            return NONE;
        }
    }
}
