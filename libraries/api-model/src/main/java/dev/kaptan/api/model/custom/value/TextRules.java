package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

/** Length, pattern and format of a text. */
final class TextRules {

    private TextRules() {}

    static void check(ValueRules rules, String text, Site site, Effort effort) {
        plain(rules, text, site, effort);
        String format = rules.format();
        if (!format.isEmpty() && !Formats.matches(format, text)) {
            site.wrongType(format, text);
        }
    }

    /** Reports the first rule that is broken. */
    private static void plain(ValueRules rules, String text, Site site, Effort effort) {
        Long longest = rules.maxLength();
        Long shortest = rules.minLength();
        if (longest != null && text.codePointCount(0, text.length()) > longest) {
            site.tooLong(longest);
        } else if (shortest != null && text.codePointCount(0, text.length()) < shortest) {
            site.invalid(ErrorText.quoted(text), "should be at least " + shortest + " chars long");
        } else {
            pattern(rules.pattern(), text, site, effort);
        }
    }

    private static void pattern(
            @org.jspecify.annotations.Nullable Pattern pattern,
            String text,
            Site site,
            Effort effort) {
        if (pattern == null) {
            return;
        }
        if (effort.spend(Patterns.steps(pattern, text)) && !pattern.matcher(text).find()) {
            site.invalid(ErrorText.quoted(text), "should match '" + pattern.pattern() + "'");
        }
    }
}
