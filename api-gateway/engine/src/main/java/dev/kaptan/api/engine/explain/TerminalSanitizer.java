package dev.kaptan.api.engine.explain;

import java.util.regex.Pattern;

/** Makes untrusted text, such as role names, safe to print on an administrator's terminal. */
public final class TerminalSanitizer {

    /** Characters that could start a new line, move the cursor or change the text direction. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private TerminalSanitizer() {}

    public static String of(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }
}
