package dev.kaptan.gateway.assets;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.RequestContext;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Serves the static files of a web UI below one path. They need no authorization, because the UI
 * gets all data from the API with its user's permissions.
 */
public final class StaticSite {

    private final String path;
    private final String contentSecurityPolicy;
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
            String contentSecurityPolicy,
            Function<String, @Nullable String> resources) {
        this.path = path;
        this.contentSecurityPolicy = contentSecurityPolicy;
        this.resources = resources;
    }

    /**
     * Serves GET and HEAD requests.
     *
     * @throws ApiException for other methods and for unknown files
     */
    public void serve(HttpServletRequest request, HttpServletResponse response) throws IOException {
        boolean head = request.getMethod().equals("HEAD");
        if (!head && !request.getMethod().equals("GET")) {
            throw ApiException.methodNotAllowed();
        }
        String requested = RequestContext.of(request).info().path();
        if (requested.equals(path)) {
            response.setStatus(HttpServletResponse.SC_MOVED_PERMANENTLY);
            response.setHeader("Location", path + "/");
            return;
        }
        write(file(requested.substring(path.length() + 1)), request, response, head);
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

    private void write(
            StaticFile file, HttpServletRequest request, HttpServletResponse response, boolean head)
            throws IOException {
        response.setHeader("Content-Security-Policy", contentSecurityPolicy);
        response.setHeader("Cross-Origin-Opener-Policy", "same-origin");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Referrer-Policy", "no-referrer");
        response.setHeader("ETag", file.etag());
        response.setHeader("Vary", "Accept-Encoding");
        if (file.etag().equals(request.getHeader("If-None-Match"))) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        response.setContentType(file.contentType());
        var accepted = request.getHeader("Accept-Encoding");
        boolean compressed = accepted != null && accepted.contains("gzip");
        if (compressed) {
            response.setHeader("Content-Encoding", "gzip");
            response.setContentLength(file.compressed().length);
        }
        if (head) {
            return;
        }
        if (compressed) {
            response.getOutputStream().write(file.compressed());
        } else {
            file.uncompressed().transferTo(response.getOutputStream());
        }
    }
}
