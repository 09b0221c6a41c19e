package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.CorsPolicy;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.regex.Pattern;

/** Reads the {@code cors-*} annotations, with the defaults of ingress-nginx. */
final class CorsAnnotations {
    private static final Pattern ORIGIN =
            Pattern.compile("\\*|null|[a-z]+://(?:\\*\\.)?[-A-Za-z0-9.]*(?::[0-9]+)?");
    private static final Pattern NAMES = Pattern.compile("[-\\w*, ]+");
    private static final String METHODS = "GET, PUT, POST, DELETE, PATCH, OPTIONS";
    private static final String HEADERS =
            "DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization";
    private static final int MAX_AGE_SECONDS = 1_728_000;

    private CorsAnnotations() {}

    /** Returns null unless {@code enable-cors} is set. */
    static @Nullable CorsPolicy read(NginxAnnotations annotations) {
        var policy =
                new CorsPolicy(
                        CorsPolicy.Dialect.NGINX,
                        origins(annotations),
                        annotations.text("cors-allow-methods", NAMES, METHODS),
                        annotations.text("cors-allow-headers", NAMES, HEADERS),
                        annotations.text("cors-expose-headers", NAMES, ""),
                        annotations.flag("cors-allow-credentials", true),
                        annotations.setting(
                                "cors-max-age", NginxAnnotations::parseCount, MAX_AGE_SECONDS));
        return annotations.flag("enable-cors", false) ? policy : null;
    }

    /** An invalid origin is left out, and never stands for all origins. */
    private static List<String> origins(NginxAnnotations annotations) {
        var listed =
                NginxAnnotations.parseList(
                        requireNonNullElse(annotations.take("cors-allow-origin"), "*"));
        var valid = listed.stream().filter(ORIGIN.asMatchPredicate()).toList();
        if (valid.size() < listed.size()) {
            annotations.warn(
                    IngressProblems.BAD_ANNOTATION,
                    NginxAnnotations.PREFIX
                            + "cors-allow-origin has entries that are ignored: write"
                            + " https://a.example, without a path");
        }
        return valid;
    }
}
