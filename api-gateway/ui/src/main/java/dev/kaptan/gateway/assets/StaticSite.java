package dev.kaptan.gateway.assets;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves the static files of a web UI below one path. They need no authorization, because the UI
 * gets all data from the API with its user's permissions.
 */
public final class StaticSite {

    private final String path;
    private final Supplier<String> contentSecurityPolicy;
    private final Function<String, @Nullable String> resources;
    private final Map<String, SoftReference<StaticFile>> cache = new ConcurrentHashMap<>();

    /**
     * Creates a site.
     *
     * @param path the URL path of the site, without a trailing slash
     * @param resources maps a file name to its class path resource, or to null if it does not
     *     exist; the empty name is the index page
     */
    public StaticSite(
            String path,
            Supplier<String> contentSecurityPolicy,
            Function<String, @Nullable String> resources) {
        this.path = path;
        this.contentSecurityPolicy = contentSecurityPolicy;
        this.resources = resources;
    }

    /** Returns whether a request is for this site's path or one below it. */
    public boolean contains(Exchange exchange) {
        var requested = exchange.context().info().path();
        return requested.startsWith(path)
                && (requested.length() == path.length() || requested.charAt(path.length()) == '/');
    }

    /**
     * Serves GET and HEAD requests.
     *
     * @throws ApiException for other methods and for unknown files
     */
    public void serve(Exchange exchange) throws IOException {
        boolean head = exchange.method().equals("HEAD");
        if (!head && !exchange.method().equals("GET")) {
            throw ApiException.methodNotAllowed();
        }
        String requested = exchange.context().info().path();
        if (requested.equals(path)) {
            exchange.setStatus(HttpURLConnection.HTTP_MOVED_PERM);
            exchange.setHeader("Location", path + "/");
            return;
        }
        write(file(requested.substring(path.length() + 1)), exchange, head);
    }

    private StaticFile file(String name) {
        var reference = cache.get(name);
        @Nullable StaticFile known = reference == null ? null : reference.get();
        if (known != null) {
            return known;
        }
        var resource = resources.apply(name);
        if (resource == null) {
            throw ApiException.unknownPath();
        }
        var file = StaticFile.read(resource);
        cache.put(name, new SoftReference<>(file));
        return file;
    }

    private void write(StaticFile file, Exchange exchange, boolean head) throws IOException {
        exchange.setHeader("Content-Security-Policy", contentSecurityPolicy.get());
        exchange.setHeader("Cross-Origin-Opener-Policy", "same-origin");
        exchange.setHeader("X-Content-Type-Options", "nosniff");
        exchange.setHeader("Referrer-Policy", "no-referrer");
        exchange.setHeader("ETag", file.etag());
        exchange.setHeader("Vary", "Accept-Encoding");
        if (file.etag().equals(exchange.header("If-None-Match"))) {
            exchange.setStatus(HttpURLConnection.HTTP_NOT_MODIFIED);
            return;
        }
        exchange.setContentType(file.contentType());
        var accepted = exchange.header("Accept-Encoding");
        boolean compressed = accepted != null && accepted.contains("gzip");
        if (compressed) {
            exchange.setHeader("Content-Encoding", "gzip");
            exchange.setContentLength(file.compressed().length);
        }
        if (head) {
            return;
        }
        if (compressed) {
            exchange.out().write(file.compressed());
        } else {
            file.uncompressed().transferTo(exchange.out());
        }
    }
}
