package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

/**
 * The numeric constraints of a schema. As upstream, a bound is truncated before it is compared with
 * an integer.
 */
record NumberConstraints(
        @Nullable Double minimum,
        boolean exclusiveMinimum,
        @Nullable Double maximum,
        boolean exclusiveMaximum,
        @Nullable Double multipleOf) {

    /**
     * The rounding error allowed in {@code multipleOf} checks, because doubles cannot represent
     * values such as 0.1 exactly.
     */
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
     * Validates a number.
     *
     * @param type the schema's type; empty if it is unset or int-or-string
     */
    void validate(JsonNode value, String type, String format, FieldErrorReporter errorLocation) {
        boolean integer = GoNumberClassifier.isInteger(value);
        double number = value.doubleValue();
        if (!fits(integer, number, type, format)) {
            errorLocation.composite(rangeMessage("Checked", type, format, errorLocation));
        }
        if (multipleOf != null) {
            boolean exact = validateRange("MultipleOf", multipleOf, type, format, errorLocation);
            validateMultipleOf(value, integer && exact, errorLocation);
        }
        if (maximum != null) {
            boolean exact = validateRange("Maximum boundary", maximum, type, format, errorLocation);
            String than = exclusiveMaximum ? "less than " : "less than or equal to ";
            bound(value, maximum, integer && exact, exclusiveMaximum, -1, than, errorLocation);
        }
        if (minimum != null) {
            boolean exact = validateRange("Minimum boundary", minimum, type, format, errorLocation);
            String than = exclusiveMinimum ? "greater than " : "greater than or equal to ";
            bound(value, minimum, integer && exact, exclusiveMinimum, 1, than, errorLocation);
        }
    }

    private static boolean validateRange(
            String what,
            double bound,
            String type,
            String format,
            FieldErrorReporter errorLocation) {
        boolean fits = fits(false, bound, type, format);
        if (!fits) {
            errorLocation.composite(rangeMessage(what, type, format, errorLocation));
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

    private static String rangeMessage(
            String what, String type, String format, FieldErrorReporter errorLocation) {
        String shown = format.isEmpty() ? "(default format)" : "with format " + format;
        return "%s value must be of type %s %s in %s"
                .formatted(what, type, shown, errorLocation.path());
    }

    /**
     * Validates a number against a minimum ({@code sign} is 1) or a maximum ({@code sign} is -1).
     */
    private static void bound(
            JsonNode value,
            double bound,
            boolean integer,
            boolean exclusive,
            int sign,
            String than,
            FieldErrorReporter errorLocation) {
        int order =
                integer
                        ? Long.compare(value.longValue(), (long) bound)
                        : Double.compare(value.doubleValue() + 0.0, bound + 0.0);
        if (order * sign < 0 || exclusive && order == 0) {
            String shown =
                    integer ? Long.toString((long) bound) : ErrorValueFormatter.number(bound);
            errorLocation.invalid(shown(value, integer), "should be " + than + shown);
        }
    }

    private void validateMultipleOf(
            JsonNode value, boolean integer, FieldErrorReporter errorLocation) {
        double factor = multipleOf == null ? 1 : multipleOf;
        if (integer ? (long) factor <= 0 : factor <= 0) {
            String shown =
                    integer ? Long.toString((long) factor) : ErrorValueFormatter.number(factor);
            errorLocation.invalidWithMessage(
                    shown,
                    "factor MultipleOf declared for %s must be positive: %s"
                            .formatted(errorLocation.path(), shown));
        } else if (integer
                ? value.longValue() % (long) factor != 0
                : !nearlyWhole(value.doubleValue() / factor)) {
            String shown =
                    integer ? Long.toString((long) factor) : ErrorValueFormatter.number(factor);
            errorLocation.invalid(shown(value, integer), "should be a multiple of " + shown);
        }
    }

    /** An integer is shown as a float if it was compared as one. */
    private static String shown(JsonNode value, boolean integer) {
        return integer
                ? ErrorValueFormatter.format(value)
                : ErrorValueFormatter.number(value.doubleValue());
    }

    private static boolean nearlyWhole(double quotient) {
        double distance = Math.abs(quotient - Math.rint(quotient));
        return GoNumberClassifier.isWhole(Math.rint(quotient))
                && distance <= TOLERANCE * Math.max(1, Math.abs(quotient));
    }
}
