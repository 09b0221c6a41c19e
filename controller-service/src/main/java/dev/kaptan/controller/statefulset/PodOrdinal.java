package dev.kaptan.controller.statefulset;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** The number at the end of the name of a StatefulSet's Pod. */
final class PodOrdinal {
    static final int NONE = -1;

    private PodOrdinal() {}

    /** The ordinal of a Pod of the set, or {@link #NONE} for a Pod of another name. */
    static int of(HasMetadata set, HasMetadata pod) {
        var prefix = set.getMetadata().getName() + "-";
        var name = pod.getMetadata().getName();
        if (!name.startsWith(prefix)) {
            return NONE;
        }
        var digits = name.substring(prefix.length());
        try {
            int ordinal = Integer.parseInt(digits);
            // Neither +1 nor 01 is the name of a Pod of the set.
            return digits.equals(Integer.toString(ordinal)) && ordinal >= 0 ? ordinal : NONE;
        } catch (NumberFormatException otherName) {
            return NONE;
        }
    }
}
