package dev.kaptan.cel;

import dev.kaptan.api.model.status.FieldErrors;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Sums the estimated costs of a schema's rules and enforces upstream's limits. Costs are unsigned.
 */
final class SchemaCostLimits {

    private static final long PER_RULE_LIMIT = 10_000_000;
    private static final long PER_SCHEMA_LIMIT = 100_000_000;

    /** The minimum cost for a rule to be named when a schema exceeds the total cost limit. */
    private static final long MIN_REPORTED_COST = PER_SCHEMA_LIMIT / 100;

    private static final int MAX_REPORTED_RULES = 4;

    private record RuleCost(String path, long cost) {}

    private final FieldErrors errors;
    private final List<RuleCost> expensive = new ArrayList<>();
    private long total;

    SchemaCostLimits(FieldErrors errors) {
        this.errors = errors;
    }

    /**
     * Adds the cost of an expression that may be evaluated {@code cardinality} times per object.
     */
    void add(String path, String name, long cost, long cardinality) {
        long all = Math.unsignedMultiplyHigh(cost, cardinality) == 0 ? cost * cardinality : -1;
        if (Long.compareUnsigned(all, PER_RULE_LIMIT) > 0) {
            errors.forbidden(path, exceeds("estimated " + name + " cost", all, PER_RULE_LIMIT));
        }
        total = Long.compareUnsigned(total + all, total) < 0 ? -1 : total + all;
        if (Long.compareUnsigned(all, MIN_REPORTED_COST) >= 0) {
            expensive.add(new RuleCost(path, all));
        }
    }

    /** Rejects a schema whose total rule cost exceeds the limit. */
    void checkTotal(String path) {
        if (Long.compareUnsigned(total, PER_SCHEMA_LIMIT) <= 0) {
            return;
        }
        expensive.stream()
                .sorted(Comparator.comparing(RuleCost::cost, (a, b) -> Long.compareUnsigned(b, a)))
                .limit(MAX_REPORTED_RULES)
                .forEach(each ->
                        errors.forbidden(
                                each.path(),
                                "contributed to estimated rule cost total exceeding cost"
                                        + " limit for entire OpenAPIv3 schema"));
        String what =
                ValidationRule.FIELD + " estimated rule cost total for entire OpenAPIv3 schema";
        errors.forbidden(path, exceeds(what, total, PER_SCHEMA_LIMIT));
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
