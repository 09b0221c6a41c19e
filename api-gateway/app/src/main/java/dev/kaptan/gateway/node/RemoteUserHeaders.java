package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.authentication.User;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;


import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The headers by which an extension server hears who the user is, see <a
 * href="https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/">configure
 * the aggregation layer</a>. Clients cannot send them.
 */
final class RemoteUserHeaders {

    static final String PREFIX = "X-Remote-";

    private static final String TOKEN_SIGNS = "!#$&'*+-.^_`|~";

    private RemoteUserHeaders() {}

    static boolean isOne(String header) {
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

    /** Heads are written in Latin-1; UTF-8 goes through it byte by byte, so no name is another. */
    private static Map.Entry<String, String> header(String name, String value) {
        return Map.entry(PREFIX + name, new String(value.getBytes(UTF_8), ISO_8859_1));
    }

    /** What may not stand in a header's name is percent-encoded; case does not count there. */
    private static String escaped(String key) {
        var escaped = new StringBuilder();
        for (byte each : key.getBytes(UTF_8)) {
            char c = (char) (each & 0xff);
            boolean plain =
                    c >= 'a' && c <= 'z'
                            || c >= 'A' && c <= 'Z'
                            || c >= '0' && c <= '9'
                            || TOKEN_SIGNS.indexOf(c) >= 0;
            escaped.append(plain ? String.valueOf(c) : "%%%02x".formatted((int) c));
        }
        return escaped.toString();
    }
}
