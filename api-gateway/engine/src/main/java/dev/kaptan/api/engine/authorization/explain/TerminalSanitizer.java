package dev.kaptan.api.engine.authorization.explain;

import java.util.regex.Pattern;

/** Texts of others on an administrator's terminal: names of roles may have any character. */
public final class TerminalSanitizer {

    /** What would begin a line, move the cursor or turn the direction of a text. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private TerminalSanitizer() {}

    public static String of(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }
}
