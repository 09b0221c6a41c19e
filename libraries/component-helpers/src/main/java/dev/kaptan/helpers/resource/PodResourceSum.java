package dev.kaptan.helpers.resource;

import org.jspecify.annotations.Nullable;

import java.util.function.BinaryOperator;

/**
 * Computes a Pod's peak resource amount as upstream does (KEP-753): the higher of two sums. One
 * covers all containers and sidecars. The other covers the most demanding init container and the
 * sidecars that start before it.
 *
 * @param <A> the type of an amount
 */
public final class PodResourceSum<A> {
    private final BinaryOperator<A> plus;
    private final BinaryOperator<A> max;
    private A containers;
    private A sidecars;
    private A startupPeak;

    public PodResourceSum(A zero, BinaryOperator<A> plus, BinaryOperator<A> max) {
        this.plus = plus;
        this.max = max;
        this.containers = zero;
        this.sidecars = zero;
        this.startupPeak = zero;
    }

    public void addContainer(A amount) {
        containers = plus.apply(containers, amount);
    }

    /** Adds an init container or sidecar. Must be called in the order of the Pod spec. */
    public void addInitContainer(A amount, @Nullable String restartPolicy) {
        if ("Always".equals(restartPolicy)) {
            sidecars = plus.apply(sidecars, amount);
            startupPeak = max.apply(startupPeak, sidecars);
        } else {
            startupPeak = max.apply(startupPeak, plus.apply(amount, sidecars));
        }
    }

    /** Returns the Pod's peak amount, ignoring Pod-level resources and overhead. */
    public A total() {
        return max.apply(plus.apply(containers, sidecars), startupPeak);
    }
}
