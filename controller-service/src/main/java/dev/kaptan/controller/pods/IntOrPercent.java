package dev.kaptan.controller.pods;

import io.fabric8.kubernetes.api.model.IntOrString;

/**
 * Resolves fields such as {@code maxUnavailable}, which contain a number of Pods or a percentage.
 */
public final class IntOrPercent {
    private IntOrPercent() {}

    /**
     * Returns the number of Pods.
     *
     * @param total the total that a percentage refers to
     * @param roundUp whether to round a fraction up
     * @throws IllegalArgumentException if the value is neither a number nor a percentage
     */
    public static int of(IntOrString value, int total, boolean roundUp) {
        if (value.getIntVal() != null) {
            return value.getIntVal();
        }
        var text = value.getStrVal();
        if (text == null || !text.endsWith("%")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is neither a number nor a percentage");
        }
        long percent = Long.parseLong(text.substring(0, text.length() - 1));
        return (int)
                (roundUp
                        ? Math.ceilDiv(percent * total, 100L)
                        : Math.floorDiv(percent * total, 100L));
    }
}
