package dev.kaptan.network.ingress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.function.IntPredicate;

/**
 * Converts between request paths and the form in which nginx matches and rewrites them. That form
 * has one character for each byte.
 */
final class NginxUri {

    private static final String UNSAFE_IN_PATH = "\"#%<>?\\^`{|}";
    private static final String UNSAFE_IN_QUERY = UNSAFE_IN_PATH + "&+;";
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private NginxUri() {}

    /** Decodes every escape, also that of a slash, and merges repeated slashes. */
    static String decode(String path) {
        var plain = new StringBuilder(path.length());
        for (int at = 0; at < path.length(); at++) {
            char c = path.charAt(at);
            if (c == '%'
                    && at + 2 < path.length()
                    && HexFormat.isHexDigit(path.charAt(at + 1))
                    && HexFormat.isHexDigit(path.charAt(at + 2))) {
                c = (char) HexFormat.fromHexDigits(path, at + 1, at + 3);
                at += 2;
            }
            if (c != '/' || plain.isEmpty() || plain.charAt(plain.length() - 1) != '/') {
                plain.append(c);
            }
        }
        return plain.toString();
    }

    /** Returns text from an Ingress with one character for each of its UTF-8 bytes. */
    static String bytesOf(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    static String encodePath(String plain) {
        return encode(plain, UNSAFE_IN_PATH);
    }

    static String encodeQueryValue(String plain) {
        return encode(plain, UNSAFE_IN_QUERY);
    }

    /** Encodes only what a request line cannot have. */
    static String encodeTarget(String text) {
        return encode(text, "#");
    }

    /** Encodes only what a header value cannot have. */
    static String encodeControls(String text) {
        return encode(text, c -> (c < ' ' && c != '\t') || c == '\u007f');
    }

    private static String encode(String plain, String unsafe) {
        return encode(plain, c -> c <= ' ' || c > '~' || unsafe.indexOf(c) >= 0);
    }

    private static String encode(String plain, IntPredicate isUnsafe) {
        var encoded = new StringBuilder(plain.length());
        for (int at = 0; at < plain.length(); at++) {
            char c = plain.charAt(at);
            if (isUnsafe.test(c)) {
                encoded.append('%').append(HEX.toHexDigits((byte) c));
            } else {
                encoded.append(c);
            }
        }
        return encoded.toString();
    }
}
