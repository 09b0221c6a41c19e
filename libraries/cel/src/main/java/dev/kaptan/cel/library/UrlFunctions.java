package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.LiteralMap;
import dev.kaptan.cel.value.NamedTypeValue;
import dev.kaptan.helpers.net.GoUrl;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The CEL URL functions. A URL is absolute or starts with a slash, as for Go's <a
 * href="https://pkg.go.dev/net/url#ParseRequestURI">url.ParseRequestURI</a>.
 */
public final class UrlFunctions {

    /**
     * A parsed URL.
     *
     * @param text the original text
     */
    public record Url(String text, GoUrl parts) implements NamedTypeValue {

        @Override
        public String typeName() {
            return "kubernetes.URL";
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private static final String TYPE = "kubernetes.URL";
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    private UrlFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add(
                "url", (in, budget) -> convert(StringFunctions.text(in[0])), "(string) " + TYPE);
        library.add(
                "isURL",
                (in, budget) -> GoUrl.parseRequestUriOrNull(StringFunctions.text(in[0])) != null,
                "(string) bool");
        library.add("getScheme", (in, budget) -> of(in).scheme(), TYPE + ".() string");
        library.add("getHost", (in, budget) -> of(in).host(), TYPE + ".() string");
        library.add("getHostname", (in, budget) -> of(in).hostname(), TYPE + ".() string");
        library.add("getPort", (in, budget) -> of(in).port(), TYPE + ".() string");
        library.add("getEscapedPath", (in, budget) -> of(in).escapedPath(), TYPE + ".() string");
        library.add(
                "getQuery", (in, budget) -> query(of(in)), TYPE + ".() map(string, list(string))");
    }

    private static GoUrl of(Object[] in) {
        return ((Url) in[0]).parts();
    }

    /** As upstream, the text must be a request URI, but is then read as a URL with a fragment. */
    private static Url convert(String text) {
        try {
            GoUrl.parseRequestUri(text);
            return new Url(text, GoUrl.parse(text));
        } catch (IllegalArgumentException e) {
            throw new CelException(
                    "URL parse error during conversion from string: " + e.getMessage());
        }
    }

    private static LiteralMap query(GoUrl url) {
        var parameters = new LiteralMap();
        for (String pair : url.rawQuery().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (pair.isEmpty() || pair.contains(";") || BAD_ESCAPE.matcher(pair).find()) {
                continue;
            }
            String name = decoded(parts[0]);
            var values = new ArrayList<Object>();
            if (parameters.get(name) instanceof List<?> before) {
                values.addAll(before);
            }
            values.add(parts.length == 1 ? "" : decoded(parts[1]));
            parameters.put(name, values);
        }
        return parameters;
    }

    private static String decoded(String part) {
        return URLDecoder.decode(part, StandardCharsets.UTF_8);
    }
}
