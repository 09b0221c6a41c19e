package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * Regular expressions with the syntax and the linear time of Go's (<a
 * href="https://github.com/google/re2/wiki/Syntax">RE2</a>).
 */
public final class Re2Patterns {

    private Re2Patterns() {}

    /**
     * @throws IllegalArgumentException with Go's words where the pattern is none, or too large
     */
    public static Pattern compile(String pattern) {
        RegexSizeCheck.check(pattern);
        try {
            return Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * An upper bound of the steps of a match, in which long programs weigh more: they may go many
     * ways at once.
     */
    static long steps(Pattern pattern, String text) {
        long size = pattern.programSize();
        return 1 + text.length() * (1 + size * size / 20_000);
    }
}
