package dev.kaptan.helpers.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL as Go's <a href="https://pkg.go.dev/net/url#Parse">net/url</a> reads it. {@link
 * java.net.URI} disagrees in both directions: it rejects a space in a path, and accepts a port that
 * is no number. An absent part is empty.
 *
 * @param scheme in lower case
 * @param userInfo as it was written; null without an {@code @}
 * @param host decoded, with its port and, for IPv6, brackets
 * @param rawPath as it was written; empty for a URL such as {@code mailto:a}
 * @param fragment decoded
 */
public record GoUrl(
        String scheme,
        @Nullable String userInfo,
        String host,
        String rawPath,
        String rawQuery,
        String fragment) {
    private static final Pattern SCHEME = Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]*+):");
    private static final Pattern BAD_ESCAPE = Pattern.compile("(?s)%(?!\\p{XDigit}{2}).{0,2}");
    private static final Pattern PORT = Pattern.compile("(:[0-9]*+)?");
    private static final Pattern USER_INFO = Pattern.compile("[-\\w.:~!$&'()*+,;=%@]*+");

    /** A host may escape only a percent sign and what is not ASCII. */
    private static final Pattern NOT_IN_HOST =
            Pattern.compile("(?s)%(?!25|[89a-fA-F]\\p{XDigit}).{0,2}|[ #/?@\\\\^`{|}]");

    private static final Pattern NOT_IN_PATH = Pattern.compile("[^-\\w.~!$&'()*+,;=:@\\[\\]%/]");
    private static final Pattern ESCAPED_IN_PATH = Pattern.compile("[^-\\w.~$&+,/:;=@]");

    /**
     * Parses an absolute or a relative URL.
     *
     * @throws UserException with Go's message if the text is invalid
     */
    public static GoUrl parse(String text) {
        String[] parts = text.split("#", 2);
        GoUrl url = naming(parts[0], () -> read(parts[0], false));
        String fragment = parts.length == 1 ? "" : naming(text, () -> decode(parts[1]));
        return new GoUrl(url.scheme, url.userInfo, url.host, url.rawPath, url.rawQuery, fragment);
    }

    /**
     * Parses the target of an HTTP request: an absolute URL or path, in which {@code #} is an
     * ordinary character.
     *
     * @throws UserException with Go's message if the text is invalid
     */
    public static GoUrl parseRequestUri(String text) {
        return naming(text, () -> read(text, true));
    }

    /** Returns null where {@link #parseRequestUri} throws. */
    public static @Nullable GoUrl parseRequestUriOrNull(String text) {
        try {
            return read(text, true);
        } catch (UserException malformed) {
            return null;
        }
    }

    private static <T> T naming(String text, Supplier<T> step) {
        try {
            return step.get();
        } catch (UserException e) {
            throw new UserException("parse " + GoStrings.quote(text) + ": " + e.getMessage());
        }
    }

    private static GoUrl read(String text, boolean isRequest) {
        reject(
                text.chars().anyMatch(c -> c < ' ' || c == 0x7f),
                "net/url: invalid control character in URL");
        reject(isRequest && text.isEmpty(), "empty url");
        reject(text.startsWith(":"), "missing protocol scheme");
        Matcher start = SCHEME.matcher(text);
        String scheme = start.lookingAt() ? start.group(1).toLowerCase(Locale.ROOT) : "";
        String[] parts = text.substring(scheme.isEmpty() ? 0 : start.end()).split("\\?", 2);
        String place = parts[0];
        String query = parts.length == 1 ? "" : parts[1];
        if (!place.startsWith("/") && !text.equals("*")) {
            if (!scheme.isEmpty()) {
                return new GoUrl(scheme, null, "", "", query, "");
            }
            reject(isRequest, "invalid URI for request");
            reject(
                    place.split("/", 2)[0].contains(":"),
                    "first path segment in URL cannot contain colon");
        }
        boolean hasAuthority =
                place.startsWith("//")
                        && (!scheme.isEmpty() || !isRequest && !place.startsWith("///"));
        String authority = hasAuthority ? place.substring(2).split("/", 2)[0] : "";
        int at = authority.lastIndexOf('@');
        String host = readHost(scheme, authority.substring(at + 1));
        String userInfo = at < 0 ? null : checkUserInfo(authority.substring(0, at));
        String path = hasAuthority ? place.substring(2 + authority.length()) : place;
        requireEscapes(path);
        return new GoUrl(scheme, userInfo, host, path, query, "");
    }

    private static String checkUserInfo(String text) {
        reject(!USER_INFO.matcher(text).matches(), "net/url: invalid userinfo");
        for (String part : text.split(":", 2)) {
            requireEscapes(part);
        }
        return text;
    }

    private static String readHost(String scheme, String host) {
        reject(host.lastIndexOf('[') > 0, "invalid IP-literal");
        if (host.startsWith("[")) {
            int end = host.lastIndexOf(']');
            reject(end < 0, "missing ']' in host");
            requirePort(host.substring(end + 1));
            return "[" + readIpv6(host.substring(1, end)) + host.substring(end);
        }
        // Other schemes may list several hosts with their ports.
        int colon = scheme.matches("https?") ? host.indexOf(':') : host.lastIndexOf(':');
        requirePort(colon < 0 ? "" : host.substring(colon));
        return decodeHost(host);
    }

    /** Reads an address with an optional zone (RFC 6874). */
    private static String readIpv6(String text) {
        String[] parts = text.split("%25", 2);
        String address = decodeHost(parts[0]);
        String zone = parts.length == 1 ? "" : "%" + decode(parts[1]);
        reject(IpAddress.isIpv4(address) && zone.isEmpty(), "invalid IP-literal");
        reject(
                !IpAddress.isIpv6(address) || zone.equals("%"),
                "invalid host: ParseAddr("
                        + GoStrings.quote(address + zone)
                        + "): unable to parse IP");
        if (parts.length > 1) {
            // A zone may escape a space, and whatever a host may have as it is.
            decodeHost(parts[1].replaceAll("%\\p{XDigit}{2}", ""));
            reject(
                    zone.chars().anyMatch(c -> c < ' ' || c >= 0x7f) && parts[1].contains("%"),
                    "invalid zone");
            decodeHost(zone.replaceAll("[ %]", ""));
        }
        return address + zone;
    }

    private static void requirePort(String text) {
        reject(
                !PORT.matcher(text).matches(),
                "invalid port " + GoStrings.quote(text) + " after host");
    }

    private static String decodeHost(String text) {
        Matcher wrong = NOT_IN_HOST.matcher(text);
        if (wrong.find()) {
            throw wrong.group().startsWith("%")
                    ? badEscape(wrong.group())
                    : new UserException(
                            "invalid character "
                                    + GoStrings.quote(wrong.group())
                                    + " in host name");
        }
        return decode(text);
    }

    private static String decode(String text) {
        requireEscapes(text);
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    private static void requireEscapes(String text) {
        Matcher wrong = BAD_ESCAPE.matcher(text);
        if (wrong.find()) {
            throw badEscape(wrong.group());
        }
    }

    private static UserException badEscape(String text) {
        return new UserException("invalid URL escape " + GoStrings.quote(text));
    }

    private static void reject(boolean isWrong, String message) {
        if (isWrong) {
            throw new UserException(message);
        }
    }

    /** Returns the host without its port and brackets. */
    public String hostname() {
        return host.replaceFirst(":[0-9]*+$", "").replaceFirst("(?s)^\\[(.*)]$", "$1");
    }

    public String port() {
        String last = host.substring(Math.max(host.lastIndexOf(':'), 0));
        return last.startsWith(":") && PORT.matcher(last).matches() ? last.substring(1) : "";
    }

    /**
     * Returns the path as it was written if that is well escaped, and otherwise escapes it again.
     */
    public String escapedPath() {
        if (!NOT_IN_PATH.matcher(rawPath).find()) {
            return rawPath;
        }
        var escaped = new StringBuilder();
        // One character for each byte, because an escape need not be part of valid UTF-8.
        String bytes = new String(rawPath.replace("+", "%2B").getBytes(UTF_8), ISO_8859_1);
        for (char each : URLDecoder.decode(bytes, ISO_8859_1).toCharArray()) {
            boolean isPlain = !ESCAPED_IN_PATH.matcher(String.valueOf(each)).matches();
            escaped.append(isPlain ? String.valueOf(each) : "%%%02X".formatted((int) each));
        }
        return escaped.toString();
    }
}
