package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;

import io.fabric8.kubernetes.api.model.resource.v1.CapacityRequestPolicyRange;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCapacity;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;

/** Applies the {@code requestPolicy} of a shared device's capacity. */
final class CapacityPolicy {

    private CapacityPolicy() {}

    /**
     * Returns what a request consumes, rounded up as the policy demands, or null if the policy
     * allows no such amount.
     *
     * @param requested null for the default, which without a policy is everything
     */
    static @Nullable Quantity consumption(DeviceCapacity capacity, @Nullable Quantity requested) {
        var policy = capacity.getRequestPolicy();
        if (requested == null) {
            return parse(
                    policy == null || policy.getDefault() == null
                            ? capacity.getValue()
                            : policy.getDefault());
        }
        if (policy != null && policy.getValidRange() != null) {
            return within(policy.getValidRange(), requested);
        }
        return policy == null || policy.getValidValues().isEmpty()
                ? requested
                : policy.getValidValues().stream()
                        .map(CapacityPolicy::parse)
                        .filter(valid -> valid.compareTo(requested) >= 0)
                        .min(Comparator.naturalOrder())
                        .orElse(null);
    }

    private static @Nullable Quantity within(CapacityRequestPolicyRange range, Quantity requested) {
        Quantity min = range.getMin() == null ? Quantity.ZERO : parse(range.getMin());
        Quantity step = range.getStep() == null ? Quantity.ZERO : parse(range.getStep());
        Quantity amount = requested.compareTo(min) < 0 ? min : requested;
        if (step.signum() > 0) {
            BigDecimal steps =
                    amount.minus(min).amount().divide(step.amount(), 0, RoundingMode.CEILING);
            // Adding to the step keeps its notation.
            amount =
                    step.plus(
                            Quantity.parse(
                                    steps.subtract(BigDecimal.ONE)
                                            .multiply(step.amount())
                                            .add(min.amount())
                                            .toPlainString()));
        }
        return range.getMax() != null && amount.compareTo(parse(range.getMax())) > 0
                ? null
                : amount;
    }

    static Quantity parse(io.fabric8.kubernetes.api.model.Quantity amount) {
        return Quantity.parse(amount.toString());
    }
}
