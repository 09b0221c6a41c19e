package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

/** Length, pattern and format of a text. */
final class StringValidation {

    private StringValidation() {}

    static void check(ValueConstraints rules, String text, ErrorLocation site, ValidationBudget effort) {
        plain(rules, text, site, effort);
        String format = rules.format();
        if (!format.isEmpty() && !OpenApiFormats.matches(format, text)) {
            site.wrongType(format, text);
        }
    }

    /** Reports the first rule that is broken. */
    private static void plain(ValueConstraints rules, String text, ErrorLocation site, ValidationBudget effort) {
        Long longest = rules.maxLength();
        Long shortest = rules.minLength();
        if (longest != null && text.codePointCount(0, text.length()) > longest) {
            site.tooLong(longest);
        } else if (shortest != null && text.codePointCount(0, text.length()) < shortest) {
            site.invalid(ErrorValueFormatter.quoted(text), "should be at least " + shortest + " chars long");
        } else {
            pattern(rules.pattern(), text, site, effort);
        }
    }

    private static void pattern(
            @org.jspecify.annotations.Nullable Pattern pattern,
            String text,
            ErrorLocation site,
            ValidationBudget effort) {
        if (pattern == null) {
            return;
        }
        if (effort.spend(Re2Patterns.steps(pattern, text)) && !pattern.matcher(text).find()) {
            site.invalid(ErrorValueFormatter.quoted(text), "should match '" + pattern.pattern() + "'");
        }
    }
}
