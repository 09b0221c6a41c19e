package dev.kaptan.controller.pods;

import io.fabric8.kubernetes.api.model.IntOrString;

/** Reads fields such as {@code maxUnavailable}, which hold a number of Pods or a percentage. */
public final class IntOrPercent {
    private IntOrPercent() {}

    /**
     * The number of Pods.
     *
     * @param of what percentages are of
     * @param up whether parts of a Pod are rounded up
     * @throws IllegalArgumentException for any other text
     */
    public static int of(IntOrString value, int of, boolean up) {
        if (value.getIntVal() != null) {
            return value.getIntVal();
        }
        var text = value.getStrVal();
        if (text == null || !text.endsWith("%")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is neither a number nor a percentage");
        }
        long percent = Long.parseLong(text.substring(0, text.length() - 1));
        return (int) (up ? Math.ceilDiv(percent * of, 100L) : Math.floorDiv(percent * of, 100L));
    }
}
