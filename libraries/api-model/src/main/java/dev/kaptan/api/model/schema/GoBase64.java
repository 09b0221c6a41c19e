package dev.kaptan.api.model.schema;

import java.util.Base64;

/** Validates base64 as Go does: padding is required, and line breaks are allowed anywhere. */
final class GoBase64 {

    private static final int QUANTUM = 4;

    private GoBase64() {}

    /**
     * Validates base64 text.
     *
     * @throws TypeMismatchException with the offset of the first invalid character
     */
    static void check(String text) {
        int inQuantum = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isBreak(c)) {
                continue;
            }
            start = inQuantum == 0 ? i : start;
            if (c == '=') {
                checkPadding(text, i, inQuantum);
                return;
            }
            if (!isDigit(c)) {
                throw illegal(i);
            }
            inQuantum = (inQuantum + 1) % QUANTUM;
        }
        if (inQuantum != 0) {
            throw illegal(start);
        }
    }

    /**
     * Checks the final base64 group: two characters need {@code ==}, three need {@code =}, and
     * nothing may follow.
     */
    private static void checkPadding(String text, int at, int digits) {
        if (digits < 2) {
            throw illegal(at);
        }
        int next = afterBreaks(text, at + 1);
        if (digits == 2) {
            if (next == text.length() || text.charAt(next) != '=') {
                throw illegal(next);
            }
            next = afterBreaks(text, next + 1);
        }
        if (next < text.length()) {
            throw illegal(next);
        }
    }

    private static int afterBreaks(String text, int from) {
        int at = from;
        while (at < text.length() && isBreak(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private static boolean isBreak(char c) {
        return c == '\n' || c == '\r';
    }

    private static boolean isDigit(char c) {
        return c >= 'A' && c <= 'Z'
                || c >= 'a' && c <= 'z'
                || c >= '0' && c <= '9'
                || c == '+'
                || c == '/';
    }

    private static TypeMismatchException illegal(int at) {
        return new TypeMismatchException("illegal base64 data at input byte " + at);
    }

    /**
     * Returns the canonical base64 for the same bytes: no line breaks, and zeros in the unused
     * bits.
     */
    static String canonical(String text) {
        String line =
                text.indexOf('\n') < 0 && text.indexOf('\r') < 0
                        ? text
                        : text.replace("\n", "").replace("\r", "");
        if (!line.endsWith("=")) {
            return line;
        }
        int last = line.length() - QUANTUM;
        byte[] end = Base64.getDecoder().decode(line.substring(last));
        return line.substring(0, last) + Base64.getEncoder().encodeToString(end);
    }
}
