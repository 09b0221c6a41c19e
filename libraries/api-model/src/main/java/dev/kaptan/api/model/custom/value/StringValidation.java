package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

import dev.kaptan.helpers.GoStrings;

/** Validates the length, pattern and format of a string. */
final class StringValidation {

    private StringValidation() {}

    static void validate(
            ValueConstraints rules,
            String text,
            FieldErrorReporter errorLocation,
            ValidationBudget validationBudget) {
        validateLengthAndPattern(rules, text, errorLocation, validationBudget);
        String format = rules.format();
        if (!format.isEmpty() && !OpenApiValueFormats.matches(format, text)) {
            errorLocation.wrongType(format, text);
        }
    }

    /** Validates a string's length and pattern, reporting only the first violation. */
    private static void validateLengthAndPattern(
            ValueConstraints rules,
            String text,
            FieldErrorReporter errorLocation,
            ValidationBudget validationBudget) {
        Long maxLength = rules.maxLength();
        Long minLength = rules.minLength();
        if (maxLength != null && text.codePointCount(0, text.length()) > maxLength) {
            errorLocation.tooLong(maxLength);
        } else if (minLength != null && text.codePointCount(0, text.length()) < minLength) {
            errorLocation.invalid(
                    GoStrings.quote(text), "should be at least " + minLength + " chars long");
        } else {
            validatePattern(rules.pattern(), text, errorLocation, validationBudget);
        }
    }

    private static void validatePattern(
            @org.jspecify.annotations.Nullable Pattern pattern,
            String text,
            FieldErrorReporter errorLocation,
            ValidationBudget validationBudget) {
        if (pattern == null) {
            return;
        }
        if (validationBudget.spend(Re2Patterns.steps(pattern, text))
                && !pattern.matcher(text).find()) {
            errorLocation.invalid(
                    GoStrings.quote(text), "should match '" + pattern.pattern() + "'");
        }
    }
}
