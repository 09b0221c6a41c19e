package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;

import org.jspecify.annotations.Nullable;

import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * Selects the requests of another Ingress's path that a canary gets: by a header, then by a cookie,
 * and then by weight.
 *
 * @param headerValue whether a header value selects the canary; null for {@code always} and {@code
 *     never}
 */
record Canary(
        @Nullable String header,
        @Nullable Predicate<String> headerValue,
        @Nullable String cookie,
        int weight,
        int totalWeight) {
    private static final int PERCENT = 100;

    /** Bounds the time that a pattern takes on a thread that serves other connections. */
    private static final int MAX_PATTERN_INPUT = 256;

    /** Returns null unless the Ingress is a canary. */
    static @Nullable Canary of(NginxAnnotations annotations) {
        if (!annotations.flag("canary", false)) {
            return null;
        }
        var value = annotations.take("canary-by-header-value");
        var pattern = annotations.optional("canary-by-header-pattern", Canary::pattern);
        return new Canary(
                annotations.take("canary-by-header"),
                value == null || value.isEmpty() ? pattern : value::equals,
                annotations.take("canary-by-cookie"),
                annotations.setting("canary-weight", NginxAnnotations::parseCount, 0),
                Math.max(
                        PERCENT,
                        annotations.setting(
                                "canary-weight-total", NginxAnnotations::parseCount, PERCENT)));
    }

    private static Predicate<String> pattern(String source) {
        if (source.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        var pattern = IngressPath.Regex.compile(source, "", 0);
        return text -> text.length() <= MAX_PATTERN_INPUT && pattern.matcher(text).find();
    }

    /**
     * @param random returns a random number below its argument
     */
    boolean selects(IncomingRequest request, IntUnaryOperator random) {
        var sent = header == null ? null : request.headers().get(header);
        if (sent != null && headerValue != null && headerValue.test(sent)) {
            return true;
        }
        var wish =
                headerValue == null && isWish(sent)
                        ? sent
                        : cookie == null ? null : request.cookie(cookie);
        return isWish(wish) ? "always".equals(wish) : random.applyAsInt(totalWeight) < weight;
    }

    private static boolean isWish(@Nullable String value) {
        return "always".equals(value) || "never".equals(value);
    }
}
