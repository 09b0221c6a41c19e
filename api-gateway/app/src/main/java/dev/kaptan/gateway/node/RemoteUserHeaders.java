package dev.kaptan.gateway.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.plugin.authentication.User;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The {@code X-Remote-*} headers that pass the user's identity to an extension API server. Clients
 * cannot set them. See <a
 * href="https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/">configure
 * the aggregation layer</a>.
 */
final class RemoteUserHeaders {

    static final String PREFIX = "X-Remote-";

    private static final String TOKEN_CHARS = "!#$&'*+-.^_`|~";

    private RemoteUserHeaders() {}

    static boolean isIdentityHeader(String header) {
        return header.toLowerCase(Locale.ROOT).startsWith("x-remote-");
    }

    static List<Map.Entry<String, String>> headers(User user) {
        var headers = new ArrayList<Map.Entry<String, String>>();
        headers.add(header("User", user.name()));
        if (!user.uid().isEmpty()) {
            headers.add(header("Uid", user.uid()));
        }
        user.groups().forEach(group -> headers.add(header("Group", group)));
        user.extra()
                .forEach((key, values) ->
                        values.forEach(
                                value -> headers.add(header("Extra-" + escaped(key), value))));
        return headers;
    }

    /**
     * Creates a header whose value is sent as UTF-8 bytes. Headers are written in Latin-1, which
     * would otherwise make different non-Latin user names look the same.
     */
    private static Map.Entry<String, String> header(String name, String value) {
        return Map.entry(PREFIX + name, new String(value.getBytes(UTF_8), ISO_8859_1));
    }

    /** Percent-encodes the characters of a key that are not allowed in a header name. */
    private static String escaped(String key) {
        var escaped = new StringBuilder();
        for (byte each : key.getBytes(UTF_8)) {
            char c = (char) (each & 0xff);
            boolean plain =
                    c >= 'a' && c <= 'z'
                            || c >= 'A' && c <= 'Z'
                            || c >= '0' && c <= '9'
                            || TOKEN_CHARS.indexOf(c) >= 0;
            escaped.append(plain ? String.valueOf(c) : "%%%02x".formatted((int) c));
        }
        return escaped.toString();
    }
}
