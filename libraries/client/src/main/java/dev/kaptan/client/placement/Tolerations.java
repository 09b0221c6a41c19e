package dev.kaptan.client.placement;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;

import java.util.List;

/** Matches the tolerations of a Pod with the taints of a Node. */
public final class Tolerations {
    private Tolerations() {}

    /** Returns whether any of the tolerations tolerates the taint. */
    public static boolean anyTolerates(List<Toleration> tolerations, Taint taint) {
        return tolerations.stream().anyMatch(each -> tolerates(each, taint));
    }

    /** Returns whether the toleration tolerates the taint. */
    public static boolean tolerates(Toleration toleration, Taint taint) {
        var plain =
                dev.kaptan.helpers.selector.Taint.of(
                        taint.getKey(), taint.getValue(), taint.getEffect());
        return dev.kaptan.helpers.selector.Toleration.of(
                        toleration.getKey(),
                        toleration.getOperator(),
                        toleration.getValue(),
                        toleration.getEffect())
                .tolerates(plain);
    }
}
