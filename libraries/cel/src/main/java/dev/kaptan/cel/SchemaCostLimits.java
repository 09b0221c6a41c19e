package dev.kaptan.cel;

import dev.kaptan.api.model.status.FieldErrors;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Adds up what the rules of a schema may cost. Costs are unsigned numbers; the limits are
 * upstream's.
 */
final class SchemaCostLimits {

    private static final long OF_RULE = 10_000_000;
    private static final long OF_SCHEMA = 100_000_000;

    /** Rules below a hundredth of the limit are not blamed for the sum. */
    private static final long WORTH_NAMING = OF_SCHEMA / 100;

    private static final int MOST_NAMED = 4;

    private record RuleCost(String path, long cost) {}

    private final FieldErrors errors;
    private final List<RuleCost> expensive = new ArrayList<>();
    private long total;

    SchemaCostLimits(FieldErrors errors) {
        this.errors = errors;
    }

    /** Counts an expression that may be evaluated {@code times} in one object. */
    void add(String path, String name, long cost, long times) {
        long all = Math.unsignedMultiplyHigh(cost, times) == 0 ? cost * times : -1;
        if (Long.compareUnsigned(all, OF_RULE) > 0) {
            errors.forbidden(path, exceeds("estimated " + name + " cost", all, OF_RULE));
        }
        total = Long.compareUnsigned(total + all, total) < 0 ? -1 : total + all;
        if (Long.compareUnsigned(all, WORTH_NAMING) >= 0) {
            expensive.add(new RuleCost(path, all));
        }
    }

    /** Refuses a schema whose rules cost too much together. */
    void checkTotal(String path) {
        if (Long.compareUnsigned(total, OF_SCHEMA) <= 0) {
            return;
        }
        expensive.stream()
                .sorted(Comparator.comparing(RuleCost::cost, (a, b) -> Long.compareUnsigned(b, a)))
                .limit(MOST_NAMED)
                .forEach(each ->
                        errors.forbidden(
                                each.path(),
                                "contributed to estimated rule cost total exceeding cost"
                                        + " limit for entire OpenAPIv3 schema"));
        String what =
                ValidationRule.FIELD + " estimated rule cost total for entire OpenAPIv3 schema";
        errors.forbidden(path, exceeds(what, total, OF_SCHEMA));
    }

    private static String exceeds(String what, long cost, long limit) {
        double factor = (cost >= 0 ? (double) cost : 0x1p64) / limit;
        String shown =
                factor > 100
                        ? "more than 100x"
                        : String.format(Locale.ROOT, factor < 1.5 ? "%fx" : "%.1fx", factor);
        return what
                + " exceeds budget by factor of "
                + shown
                + " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength"
                + " where arrays, maps, and strings are declared)";
    }
}
