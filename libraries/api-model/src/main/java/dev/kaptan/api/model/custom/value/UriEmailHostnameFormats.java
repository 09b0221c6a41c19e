package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

import dev.kaptan.helpers.net.GoUrl;

import java.nio.charset.StandardCharsets;

/** Checks the URI, email and hostname formats as upstream's libraries do. */
final class UriEmailHostnameFormats {

    private static final String ATOM = "[^\\s\\x00-\\x1f()<>\\[\\]:;@\\\\,.\"]+";
    private static final String ATOMS = ATOM + "(\\." + ATOM + ")*";
    private static final String MAILBOX =
            "(" + ATOMS + "|\"([^\"\\\\]|\\\\.)+\")@(" + ATOMS + "|\\[[^\\]\\s]+\\])";
    private static final Pattern EMAIL =
            Pattern.compile(
                    "^[ \\t]*("
                            + MAILBOX
                            + "|(\"([^\"\\\\]|\\\\.)*\"|[^<>@,;:\"]*)\\s*<\\s*"
                            + MAILBOX
                            + "\\s*>)[ \\t]*(\\([^()]*\\)[ \\t]*)*$");

    private static final String SIGN = "[a-zA-Z0-9\\p{S}\\p{L}]";
    private static final String INNER = "[a-zA-Z0-9\\p{S}\\p{L}-]{0,61}";
    private static final Pattern HOST =
            Pattern.compile(
                    "^(%1$s-?%1$s{0,62}|(%1$s(%2$s%1$s)?\\.)+[a-zA-Z\\p{L}]{2,63})$"
                            .formatted(SIGN, INNER));

    private static final int MAX_HOST_LENGTH = 255;
    private static final int MAX_LABEL_LENGTH = 63;

    private UriEmailHostnameFormats() {}

    /** Accepts a URI with a scheme or an absolute path, as in an HTTP request line. */
    static boolean isUri(String text) {
        return GoUrl.parseRequestUriOrNull(text) != null;
    }

    static boolean isEmail(String text) {
        return EMAIL.matcher(text).find();
    }

    static boolean isHostname(String text) {
        if (!HOST.matcher(text).find() || bytes(text) > MAX_HOST_LENGTH) {
            return false;
        }
        for (String label : text.split("\\.", -1)) {
            if (bytes(label) > MAX_LABEL_LENGTH) {
                return false;
            }
        }
        return true;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
