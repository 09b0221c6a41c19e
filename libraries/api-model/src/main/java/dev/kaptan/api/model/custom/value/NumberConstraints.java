package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

/**
 * The bounds of numbers. Upstream compares whole numbers with bounds whose fraction is cut off, and
 * this does the same.
 */
record NumberConstraints(
        @Nullable Double minimum,
        boolean exclusiveMinimum,
        @Nullable Double maximum,
        boolean exclusiveMaximum,
        @Nullable Double multipleOf) {

    /** By how much a quotient may miss a whole number, because doubles have no 0.1. */
    private static final double TOLERANCE = 1e-9;

    static NumberConstraints of(JsonNode json) {
        return new NumberConstraints(
                bound(json, "minimum"),
                StructuralSchema.flag(json, "exclusiveMinimum"),
                bound(json, "maximum"),
                StructuralSchema.flag(json, "exclusiveMaximum"),
                bound(json, "multipleOf"));
    }

    private static @Nullable Double bound(JsonNode json, String name) {
        JsonNode value = json.path(name);
        return value.isNumber() ? Double.valueOf(value.doubleValue()) : null;
    }

    /**
     * @param type the one type that the schema names, else empty
     */
    void check(JsonNode value, String type, String format, ErrorLocation site) {
        boolean integer = GoNumber.isInteger(value);
        double number = value.doubleValue();
        if (!fits(integer, number, type, format)) {
            site.composite(wrongRange("Checked", type, format, site));
        }
        if (multipleOf != null) {
            boolean exact = range("MultipleOf", multipleOf, type, format, site);
            multiple(value, integer && exact, site);
        }
        if (maximum != null) {
            boolean exact = range("Maximum boundary", maximum, type, format, site);
            String than = exclusiveMaximum ? "less than " : "less than or equal to ";
            bound(value, maximum, integer && exact, exclusiveMaximum, -1, than, site);
        }
        if (minimum != null) {
            boolean exact = range("Minimum boundary", minimum, type, format, site);
            String than = exclusiveMinimum ? "greater than " : "greater than or equal to ";
            bound(value, minimum, integer && exact, exclusiveMinimum, 1, than, site);
        }
    }

    private static boolean range(String what, double bound, String type, String format, ErrorLocation site) {
        boolean fits = fits(false, bound, type, format);
        if (!fits) {
            site.composite(wrongRange(what, type, format, site));
        }
        return fits;
    }

    private static boolean fits(boolean integer, double number, String type, String format) {
        if (!type.equals("integer")) {
            return !format.equals("float") || Math.abs(number) <= Float.MAX_VALUE;
        }
        boolean whole = integer || number == Math.rint(number) && Math.abs(number) < 0x1p63;
        return whole && (!format.equals("int32") || number == (int) number);
    }

    private static String wrongRange(String what, String type, String format, ErrorLocation site) {
        String shown = format.isEmpty() ? "(default format)" : "with format " + format;
        return "%s value must be of type %s %s in %s".formatted(what, type, shown, site.path());
    }

    /**
     * @param sign 1 for a lower bound, -1 for an upper one
     */
    private static void bound(
            JsonNode value,
            double bound,
            boolean integer,
            boolean exclusive,
            int sign,
            String than,
            ErrorLocation site) {
        int order =
                integer
                        ? Long.compare(value.longValue(), (long) bound)
                        : Double.compare(value.doubleValue() + 0.0, bound + 0.0);
        if (order * sign < 0 || exclusive && order == 0) {
            String shown = integer ? Long.toString((long) bound) : ErrorValueFormatter.number(bound);
            site.invalid(ErrorValueFormatter.shown(value), "should be " + than + shown);
        }
    }

    private void multiple(JsonNode value, boolean integer, ErrorLocation site) {
        double factor = multipleOf == null ? 1 : multipleOf;
        if (integer ? (long) factor <= 0 : factor <= 0) {
            String shown = integer ? Long.toString((long) factor) : ErrorValueFormatter.number(factor);
            site.invalidSentence(
                    shown,
                    "factor MultipleOf declared for %s must be positive: %s"
                            .formatted(site.path(), shown));
        } else if (integer
                ? value.longValue() % (long) factor != 0
                : !nearlyWhole(value.doubleValue() / factor)) {
            String shown = integer ? Long.toString((long) factor) : ErrorValueFormatter.number(factor);
            site.invalid(ErrorValueFormatter.shown(value), "should be a multiple of " + shown);
        }
    }

    private static boolean nearlyWhole(double quotient) {
        double distance = Math.abs(quotient - Math.rint(quotient));
        return distance <= TOLERANCE * Math.max(1, Math.abs(quotient));
    }
}
