package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;

import io.netty.handler.codec.http.cookie.CookieHeaderNames;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;

import org.jspecify.annotations.Nullable;

import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Keeps a client with one Pod by a cookie, which names the backend and the Pod by hashes. Every
 * host reads it alike, and a forged one can only select another ready Pod.
 *
 * @param path empty for the path of the rule
 * @param domain empty for none, as is {@code sameSite}
 * @param maxAge in seconds, or 0 for a session cookie
 * @param coversCanary whether the cookie also keeps the client with or away from a canary
 */
record CookieAffinity(
        String name,
        String path,
        String domain,
        String sameSite,
        boolean secure,
        int maxAge,
        boolean coversCanary) {
    private static final Pattern NAME = Pattern.compile("[-\\w.]+");
    private static final Pattern PATH = Pattern.compile("/[-\\w/.~%]*");
    private static final Pattern COOKIE = Pattern.compile("cookie");
    private static final Pattern SAME_SITE = Pattern.compile("None|Lax|Strict");
    private static final Pattern ENDPOINT = Pattern.compile("[0-9a-f]{16}");

    /** Returns null unless {@code affinity} is set. */
    static @Nullable CookieAffinity of(NginxAnnotations annotations) {
        if (annotations.text("affinity", COOKIE, "").isEmpty()) {
            return null;
        }
        // A client always stays with a ready Pod, and always leaves one that fails.
        annotations.take("affinity-mode");
        annotations.take("session-cookie-change-on-failure");
        int expires =
                annotations.setting("session-cookie-expires", NginxAnnotations::parseCount, 0);
        return new CookieAffinity(
                annotations.text("session-cookie-name", NAME, "INGRESSCOOKIE"),
                annotations.text("session-cookie-path", PATH, ""),
                annotations.text("session-cookie-domain", NAME, ""),
                annotations.text("session-cookie-samesite", SAME_SITE, ""),
                annotations.flag("session-cookie-secure", false),
                annotations.setting(
                        "session-cookie-max-age", NginxAnnotations::parseCount, expires),
                !"legacy".equals(annotations.take("affinity-canary-behavior")));
    }

    /** Returns the ID of the backend's endpoint that the request's cookie names, or null. */
    @Nullable Long endpointOf(IncomingRequest request, ServiceBackend backend) {
        var value = request.cookie(name);
        var prefix = prefixOf(backend);
        var id = value != null && value.startsWith(prefix) ? value.substring(prefix.length()) : "";
        return ENDPOINT.matcher(id).matches() ? HexFormat.fromHexDigitsToLong(id) : null;
    }

    /**
     * Returns a decision that prefers the cookie's Pod, and sets the cookie if another responds.
     */
    RoutingDecision.Forward apply(
            IncomingRequest request, String rulePath, RoutingDecision.Forward forward) {
        var backend = forward.serviceBackend();
        var preferred = endpointOf(request, backend);
        return new RoutingDecision.Forward(
                backend.preferring(preferred),
                forward.target(),
                forward.requestHeaders(),
                forward.responseHeaders(),
                forward.options(),
                forward.mirrors(),
                endpoint ->
                        Objects.equals(preferred, endpoint.id())
                                ? null
                                : setCookie(
                                        prefixOf(backend)
                                                + HexFormat.of().toHexDigits(endpoint.id()),
                                        rulePath,
                                        request.secure()));
    }

    private static String prefixOf(ServiceBackend backend) {
        return HexFormat.of().toHexDigits(backend.service().toString().hashCode()) + ".";
    }

    private String setCookie(String value, String rulePath, boolean overTls) {
        var cookie = new DefaultCookie(name, value);
        cookie.setPath(!path.isEmpty() ? path : PATH.matcher(rulePath).matches() ? rulePath : "/");
        cookie.setDomain(domain.isEmpty() ? null : domain);
        cookie.setSameSite(sameSite.isEmpty() ? null : sameSiteValue());
        cookie.setSecure(secure || overTls);
        cookie.setHttpOnly(true);
        if (maxAge > 0) {
            cookie.setMaxAge(maxAge);
        }
        return ServerCookieEncoder.STRICT.encode(cookie);
    }

    private CookieHeaderNames.SameSite sameSiteValue() {
        return switch (sameSite) {
            case "None" -> CookieHeaderNames.SameSite.None;
            case "Lax" -> CookieHeaderNames.SameSite.Lax;
            default -> CookieHeaderNames.SameSite.Strict;
        };
    }
}
