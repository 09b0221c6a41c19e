package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** Validates which amounts of a shared device's capacity may be requested (KEP-5075). */
final class CapacityPolicyValidation {
    private static final int MAX_VALUES = 10;
    private static final List<String> BOUNDS = List.of("min", "max", "step");

    private final Quantity capacity;
    private final Field policy;
    private final Quantity preset;

    private CapacityPolicyValidation(Field capacity) {
        this.capacity = capacity.get("value").quantity();

        policy = capacity.get("requestPolicy");
        preset = policy.get("default").quantity();
    }

    static void validate(Field capacity) {
        new CapacityPolicyValidation(capacity).validate();
    }

    private void validate() {
        boolean hasValues = policy.has("validValues");
        boolean hasRange = policy.has("validRange");
        if (hasValues && hasRange) {
            policy.forbidden(
                    "exactly one policy can be specified, cannot specify \"validValues\" and"
                            + " \"validRange\" at the same time");
        } else if (!policy.has("default")) {
            policy.get("default")
                    .requiredIf(
                            hasValues || hasRange,
                            "required when %s is defined"
                                    .formatted(hasValues ? "validValues" : "validRange"));
        } else if (hasValues) {
            validateValues(policy.get("validValues"));
        } else if (hasRange) {
            validateRange(policy.get("validRange"));
        }
    }

    private void validateValues(Field values) {
        values.limitItems(MAX_VALUES);
        var seen = new HashSet<String>();
        Quantity previous = values.item(0).quantity();
        for (Field value : values.items()) {
            value.invalidIf(
                    exceeds(previous, value.quantity()),
                    "values must be sorted in ascending order");
            value.invalidIf(
                    exceeds(value.quantity(), capacity),
                    "option is larger than capacity value: " + capacity);
            value.requireNew(String.valueOf(value.quantity().value()), seen);
            previous = value.quantity();
        }
        if (values.items().stream().noneMatch(value -> value.quantity().compareTo(preset) == 0)) {
            values.invalid(
                    preset.toString(), "default value is not valid according to the requestPolicy");
        }
    }

    private void validateRange(Field range) {
        Field min = range.get("min");
        if (!min.isSet()) {
            min.required("required when validRange is defined");
            return;
        }
        Field shown = policy.get("default").reportedAt(range.get("default"));
        min.invalidIf(
                exceeds(min.quantity(), capacity),
                "min is larger than capacity value: " + capacity);
        shown.invalidIf(exceeds(min.quantity(), preset), "default is less than min: " + min.text());
        Field max = range.get("max");
        if (max.isSet()) {
            min.reportedAt(max)
                    .invalidIf(
                            exceeds(min.quantity(), max.quantity()),
                            "min is larger than max: " + max.text());
            max.invalidIf(
                    exceeds(max.quantity(), capacity),
                    "max is larger than capacity value: " + capacity);
            shown.invalidIf(
                    exceeds(preset, max.quantity()), "default is more than max: " + max.text());
        }
        if (range.has("step")) {
            int errors = range.errorCount();
            Stream.concat(Stream.of(shown), BOUNDS.stream().map(range::get))
                    .forEach(CapacityPolicyValidation::requireLong);
            validateStep(range, errors == range.errorCount());
        }
    }

    /** Steps are computed in 64 bits, with amounts that are rounded up. */
    private static void requireLong(Field amount) {
        amount.invalidIf(amount.quantity().signum() < 0, "must be greater than or equal to 0");
        amount.invalidIf(
                exceeds(amount.quantity(), Quantity.of(Long.MAX_VALUE)),
                "must not be larger than " + Long.MAX_VALUE);
    }

    private void validateStep(Field range, boolean isRepresentable) {
        Field step = range.get("step");
        if (step.quantity().signum() <= 0) {
            step.invalid("must be greater than zero");
            return;
        }
        Quantity min = range.get("min").quantity();
        Quantity second = min.plus(step.quantity());
        step.invalidIf(
                exceeds(second, capacity),
                "one step %s is larger than capacity value: %s".formatted(second, capacity));
        for (Field value : List.of(policy.get("default"), range.get("max"))) {
            value.reportedAt(step)
                    .invalidIf(
                            isRepresentable
                                    && value.isSet()
                                    && (value.quantity().value() - min.value())
                                                    % step.quantity().value()
                                            != 0,
                            "value is not a multiple of a given step (%s) from (%s)"
                                    .formatted(step.text(), min));
        }
    }

    private static boolean exceeds(Quantity one, Quantity other) {
        return one.compareTo(other) > 0;
    }
}
