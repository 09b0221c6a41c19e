package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.LiteralMap;
import dev.kaptan.cel.value.NamedTypeValue;
import dev.kaptan.helpers.GoStrings;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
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
     * @param host the host with its port and, for IPv6, brackets
     */
    public record Url(String text, String scheme, String host, String path, String query)
            implements NamedTypeValue {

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
    private static final Pattern SCHEME = Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]*):(.*)", 32);
    private static final Pattern HOST = Pattern.compile("(\\[[^\\]]*\\]|[^:]*)(?::([0-9]*))?");
    private static final Pattern ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2}).{0,2}");

    private static final Pattern NOT_IN_HOST = Pattern.compile("[ #\\\\^`{|}]");
    private static final Pattern USER_INFO = Pattern.compile("[-\\w.:~!$&'()*+,;=%@]*");

    private UrlFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add(
                "url", (in, budget) -> convert(StringFunctions.text(in[0])), "(string) " + TYPE);
        library.add("isURL", (in, budget) -> isUrl(StringFunctions.text(in[0])), "(string) bool");
        library.add("getScheme", (in, budget) -> of(in).scheme(), TYPE + ".() string");
        library.add("getHost", (in, budget) -> of(in).host(), TYPE + ".() string");
        library.add("getHostname", (in, budget) -> hostname(of(in)), TYPE + ".() string");
        library.add("getPort", (in, budget) -> port(of(in)), TYPE + ".() string");
        library.add("getEscapedPath", (in, budget) -> escaped(of(in).path()), TYPE + ".() string");
        library.add(
                "getQuery", (in, budget) -> query(of(in)), TYPE + ".() map(string, list(string))");
    }

    private static Url of(Object[] in) {
        return (Url) in[0];
    }

    private static Url convert(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            throw new CelException(
                    "URL parse error during conversion from string: " + e.getMessage());
        }
    }

    private static boolean isUrl(String text) {
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /**
     * Parses a URL.
     *
     * @throws IllegalArgumentException with Go's message if the text is invalid
     */
    static Url parse(String text) {
        if (text.isEmpty()) {
            throw parseError(text, "empty url");
        }
        if (text.chars().anyMatch(unit -> unit < ' ' || unit == 0x7f)) {
            throw parseError(text, "net/url: invalid control character in URL");
        }
        Matcher scheme = SCHEME.matcher(text);
        String name = scheme.matches() ? scheme.group(1).toLowerCase(Locale.ROOT) : "";
        String rest = name.isEmpty() ? text : scheme.group(2);
        int request = rest.indexOf('?');
        String query = request < 0 ? "" : rest.substring(request + 1);
        String place = request < 0 ? rest : rest.substring(0, request);
        if (!place.startsWith("/")) {
            if (name.isEmpty()) {
                throw parseError(
                        text,
                        text.startsWith(":")
                                ? "missing protocol scheme"
                                : "invalid URI for request");
            }
            return new Url(text, name, "", "", query);
        }
        boolean hasHost = !name.isEmpty() && place.startsWith("//");
        String authority = hasHost ? place.substring(2).split("/", 2)[0] : "";
        String path = hasHost ? place.substring(2 + authority.length()) : place;
        Matcher escape = ESCAPE.matcher(path);
        if (escape.find()) {
            throw parseError(text, "invalid URL escape \"" + escape.group() + "\"");
        }
        return new Url(text, name, host(text, authority), path, query);
    }

    private static String host(String text, String authority) {
        String host = authority.substring(authority.lastIndexOf('@') + 1);
        if (host.startsWith("[") && !host.contains("]")) {
            throw parseError(text, "missing ']' in host");
        }
        if (!HOST.matcher(host).matches()) {
            String port = host.substring(Math.max(host.lastIndexOf(':'), 0));
            throw parseError(text, "invalid port \"" + port + "\" after host");
        }
        Matcher invalid = NOT_IN_HOST.matcher(host);
        if (invalid.find()) {
            throw parseError(
                    text,
                    "invalid character " + GoStrings.quote(invalid.group()) + " in host name");
        }
        if (!USER_INFO
                .matcher(authority.substring(0, authority.length() - host.length()))
                .matches()) {
            throw parseError(text, "net/url: invalid userinfo");
        }
        Matcher escape = ESCAPE.matcher(authority);
        if (escape.find()) {
            throw parseError(text, "invalid URL escape \"" + escape.group() + "\"");
        }
        return host;
    }

    private static IllegalArgumentException parseError(String text, String detail) {
        return new IllegalArgumentException("parse " + GoStrings.quote(text) + ": " + detail);
    }

    private static String hostname(Url url) {
        Matcher host = HOST.matcher(url.host());
        String name = host.matches() ? host.group(1) : "";
        return name.startsWith("[") ? name.substring(1, name.length() - 1) : name;
    }

    private static String port(Url url) {
        Matcher host = HOST.matcher(url.host());
        return host.matches() && host.group(2) != null ? host.group(2) : "";
    }

    private static String escaped(String path) {
        var result = new StringBuilder();
        for (byte unit : path.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = unit > ' ' && unit < 0x7f && "\"<>\\^`{|}".indexOf(unit) < 0;
            result.append(plain ? "" + (char) unit : "%%%02X".formatted(unit));
        }
        return result.toString();
    }

    private static LiteralMap query(Url url) {
        var parameters = new LiteralMap();
        for (String pair : url.query().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (pair.isEmpty() || pair.contains(";")) {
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
        try {
            return URLDecoder.decode(part, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return part;
        }
    }
}
