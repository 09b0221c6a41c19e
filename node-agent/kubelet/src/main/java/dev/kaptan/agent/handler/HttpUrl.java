package dev.kaptan.agent.handler;

import dev.kaptan.helpers.net.IpAddress;

import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * The URL that an HTTP probe requests.
 *
 * @param host a host name or IP address, without brackets for IPv6
 * @param path the path and query, with illegal characters percent-encoded
 */
record HttpUrl(boolean https, String host, int port, String path) {

    private static final String ENCODED = "\"<>\\^`{|}";

    HttpUrl {
        path = encoded(path.split("#", 2)[0]);
    }

    private static String encoded(String path) {
        var text = new StringBuilder();
        for (byte b : path.getBytes(StandardCharsets.UTF_8)) {
            if (b <= ' ' || b == 0x7f || ENCODED.indexOf(b) >= 0) {
                text.append("%%%02X".formatted(b & 0xff));
            } else {
                text.append((char) b);
            }
        }
        return text.toString();
    }

    /**
     * Resolves a redirect location against this URL.
     *
     * @throws IllegalArgumentException if the location is not a URL
     */
    HttpUrl resolve(String location) {
        var next = URI.create(toString()).resolve(location);
        boolean secure = "https".equalsIgnoreCase(next.getScheme());
        var query = next.getRawQuery() == null ? "" : "?" + next.getRawQuery();
        var name = next.getHost() == null ? "" : next.getHost().replaceAll("[\\[\\]]", "");
        // Opaque URIs such as mailto:a@b have no path.
        var path = next.getRawPath() == null ? "" : next.getRawPath();
        return new HttpUrl(
                secure,
                name,
                next.getPort() >= 0 ? next.getPort() : secure ? 443 : 80,
                (path.isEmpty() ? "/" : path) + query);
    }

    /** Returns {@code host:port}. */
    String hostAndPort() {
        return IpAddress.withPort(host, port);
    }

    @Override
    public String toString() {
        return (https ? "https://" : "http://") + hostAndPort() + path;
    }
}
