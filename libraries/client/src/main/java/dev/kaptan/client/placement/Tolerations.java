package dev.kaptan.client.placement;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;

import org.jspecify.annotations.Nullable;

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
        return (isEmpty(toleration.getEffect()) || toleration.getEffect().equals(taint.getEffect()))
                && (isEmpty(toleration.getKey()) || toleration.getKey().equals(taint.getKey()))
                && valueMatches(toleration, taint);
    }

    private static boolean valueMatches(Toleration toleration, Taint taint) {
        if ("Exists".equals(toleration.getOperator())) {
            return true;
        }
        return text(toleration.getValue()).equals(text(taint.getValue()));
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }
}
