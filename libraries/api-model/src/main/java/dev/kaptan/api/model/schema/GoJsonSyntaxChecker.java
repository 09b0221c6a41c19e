package dev.kaptan.api.model.schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.StreamReadConstraints;

/**
 * Finds the first syntax error in JSON text and describes it as Go's {@code encoding/json} does,
 * because upstream passes those messages to users.
 */
public final class GoJsonSyntaxChecker {

    /** The nesting depth at which the scan stops without reporting a syntax error. */
    private static final int MAX_DEPTH = StreamReadConstraints.DEFAULT_MAX_DEPTH;

    private final byte[] text;
    private int at;

    private GoJsonSyntaxChecker(byte[] text) {
        this.text = text;
    }

    /** Aborts the scan. The message is null if only the depth limit was exceeded. */
    private static final class SyntaxException extends Exception {
        private static final long serialVersionUID = 1L;

        SyntaxException(@Nullable String message) {
            super(message, null, false, false);
        }
    }

    /** Returns the first syntax error, or null if there is none. */
    public static @Nullable String error(byte[] text) {
        var scan = new GoJsonSyntaxChecker(text);
        try {
            scan.value(0);
            scan.skipSpace();
            return scan.at == text.length ? null : scan.invalid("after top-level value");
        } catch (SyntaxException e) {
            return e.getMessage();
        }
    }

    private void value(int depth) throws SyntaxException {
        skipSpace();
        byte first = peek();
        switch (first) {
            case '{', '[' -> container(first == '{', depth + 1);
            case '"' -> string();
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            default -> number();
        }
    }

    private void container(boolean object, int depth) throws SyntaxException {
        if (depth > MAX_DEPTH) {
            throw new SyntaxException(null);
        }
        byte end = (byte) (object ? '}' : ']');
        at++;
        skipSpace();
        if (peek() == end) {
            at++;
            return;
        }
        do {
            if (object) {
                key();
            }
            value(depth);
            skipSpace();
        } while (hasNextElement(
                end, object ? "after object key:value pair" : "after array element"));
    }

    private void key() throws SyntaxException {
        skipSpace();
        if (peek() != '"') {
            throw unexpected("looking for beginning of object key string");
        }
        string();
        skipSpace();
        expect(peek() == ':', "after object key");
    }

    private boolean hasNextElement(byte end, String context) throws SyntaxException {
        boolean comma = peek() == ',';
        expect(comma || peek() == end, context);
        return comma;
    }

    private void string() throws SyntaxException {
        at++;
        for (byte next = peek(); next != '"'; next = peek()) {
            expect(next < 0 || next >= ' ', "in string literal");
            if (next == '\\') {
                escape();
            }
        }
        at++;
    }

    private void escape() throws SyntaxException {
        boolean unicode = peekInToken() == 'u';
        expect("bfnrt\\/\"u".indexOf(peekInToken()) >= 0, "in string escape code");
        for (int digit = 0; unicode && digit < 4; digit++) {
            expect(Character.digit(peekInToken(), 16) >= 0, "in \\u hexadecimal character escape");
        }
    }

    private void literal(String word) throws SyntaxException {
        at++;
        for (int i = 1; i < word.length(); i++) {
            char expected = word.charAt(i);
            expect(
                    peekInToken() == expected,
                    "in literal %s (expecting '%s')".formatted(word, expected));
        }
    }

    private void number() throws SyntaxException {
        boolean negative = peek() == '-';
        if (negative) {
            at++;
        }
        boolean zero = peekInToken() == '0';
        digit(negative ? "in numeric literal" : "looking for beginning of value");
        if (!zero) {
            digits();
        }
        if (is('.')) {
            at++;
            digit("after decimal point in numeric literal");
            digits();
        }
        if (is('e') || is('E')) {
            at++;
            if (is('+') || is('-')) {
                at++;
            }
            digit("in exponent of numeric literal");
            digits();
        }
    }

    private void digit(String context) throws SyntaxException {
        expect(isDigit(peekInToken()), context);
    }

    private void digits() {
        while (at < text.length && isDigit(text[at])) {
            at++;
        }
    }

    private static boolean isDigit(byte next) {
        return next >= '0' && next <= '9';
    }

    private boolean is(char expected) {
        return at < text.length && text[at] == expected;
    }

    private void skipSpace() {
        while (is(' ') || is('\t') || is('\r') || is('\n')) {
            at++;
        }
    }

    private byte peek() throws SyntaxException {
        if (at == text.length) {
            throw new SyntaxException("unexpected end of JSON input");
        }
        return text[at];
    }

    /**
     * Returns the next byte of a number, literal or escape. As in Go, the end of input reads as a
     * space.
     */
    private byte peekInToken() {
        return at == text.length ? (byte) ' ' : text[at];
    }

    /** Consumes the next byte if {@code fits} is true, or else throws a syntax error. */
    private void expect(boolean fits, String context) throws SyntaxException {
        if (!fits) {
            throw unexpected(context);
        }
        at++;
    }

    private SyntaxException unexpected(String context) {
        return new SyntaxException(invalid(context));
    }

    private String invalid(String context) {
        return "invalid character " + quoted(peekInToken()) + " " + context;
    }

    /** Quotes one byte as a character, like Go's {@code strconv.Quote}. */
    private static String quoted(byte next) {
        char c = (char) (next & 0xff);
        String shown =
                switch (c) {
                    case '\'' -> "\\'";
                    case '\\' -> "\\\\";
                    case 7 -> "\\a";
                    case '\b' -> "\\b";
                    case '\f' -> "\\f";
                    case '\n' -> "\\n";
                    case '\r' -> "\\r";
                    case '\t' -> "\\t";
                    case 11 -> "\\v";
                    default -> c < ' ' || c == 0x7f ? "\\x%02x".formatted((int) c) : printed(c);
                };
        return "'" + shown + "'";
    }

    private static String printed(char c) {
        boolean visible = c < 0x7f || c > 0xa0 && c != 0xad;
        return visible ? String.valueOf(c) : "\\u%04x".formatted((int) c);
    }
}
