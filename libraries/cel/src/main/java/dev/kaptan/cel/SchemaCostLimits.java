package dev.kaptan.cel;

import dev.kaptan.api.model.validation.Field;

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

    private record RuleCost(Field rule, long cost) {}

    private final List<RuleCost> expensive = new ArrayList<>();
    private long total;

    /**
     * Adds the cost of an expression that may be evaluated {@code cardinality} times per object.
     */
    void add(Field rule, String name, long cost, long cardinality) {
        long all = Math.unsignedMultiplyHigh(cost, cardinality) == 0 ? cost * cardinality : -1;
        if (Long.compareUnsigned(all, PER_RULE_LIMIT) > 0) {
            rule.forbidden(exceeds("estimated " + name + " cost", all, PER_RULE_LIMIT));
        }
        total = Long.compareUnsigned(total + all, total) < 0 ? -1 : total + all;
        if (Long.compareUnsigned(all, MIN_REPORTED_COST) >= 0) {
            expensive.add(new RuleCost(rule, all));
        }
    }

    /** Rejects a schema whose total rule cost exceeds the limit. */
    void checkTotal(Field schema) {
        if (Long.compareUnsigned(total, PER_SCHEMA_LIMIT) <= 0) {
            return;
        }
        expensive.stream()
                .sorted(Comparator.comparing(RuleCost::cost, (a, b) -> Long.compareUnsigned(b, a)))
                .limit(MAX_REPORTED_RULES)
                .forEach(each ->
                        each.rule()
                                .forbidden(
                                        "contributed to estimated rule cost total exceeding cost"
                                                + " limit for entire OpenAPIv3 schema"));
        String what =
                ValidationRule.FIELD + " estimated rule cost total for entire OpenAPIv3 schema";
        schema.forbidden(exceeds(what, total, PER_SCHEMA_LIMIT));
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
