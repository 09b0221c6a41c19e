package dev.kaptan.api.engine.webhook;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.Objects;

/** Builds the URL of a webhook as upstream's REST client does. */
public final class WebhookUrls {

    private WebhookUrls() {}

    /**
     * Returns a URL whose path has no empty, {@code .} or {@code ..} segment and no trailing slash,
     * like Go's {@code path.Clean}. envtest, for one, registers {@code https://host//mutate}, to
     * which a Go server responds with a redirect.
     */
    public static URI clean(URI url) {
        var query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return URI.create(
                url.getScheme()
                        + "://"
                        + url.getRawAuthority()
                        + cleanPath(Objects.requireNonNullElse(url.getRawPath(), ""))
                        + query);
    }

    static String cleanPath(String path) {
        var segments = new ArrayDeque<String>();
        for (var segment : path.split("/", -1)) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.add(segment);
            }
        }
        return "/" + String.join("/", segments);
    }
}
