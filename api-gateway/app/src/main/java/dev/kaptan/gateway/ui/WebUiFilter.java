package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.assets.StaticSite;
import dev.kaptan.gateway.assets.WebJars;
import dev.kaptan.gateway.http.RequestContext;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Answers below {@value #PATH} with the page that shows the cluster. Everybody may read its files;
 * whatever it shows comes from the API, in the name of its user.
 *
 * <p>{@value #SESSION_PATH} turns the code of a link into a bearer token (POST) and ends such a
 * token (DELETE); the header {@code Authorization} carries the one or the other. There are no
 * cookies, so that other sites can do nothing in a user's name.
 */
public final class WebUiFilter implements Filter {

    public static final String PATH = "/ui";

    static final String SESSION_PATH = PATH + "/session";

    private static final String OURS = "/dev/kaptan/gateway/ui/";
    private static final Pattern FILE = Pattern.compile("[a-z-]+\\.(?:js|css|svg)");
    private static final Pattern BEARER = Pattern.compile("Bearer ([\\w-]{1,100})");

    private final WebUiSessions sessions;
    private final StaticSite page =
            new StaticSite(PATH, WebUiContentSecurityPolicy.of(OURS + "page.html"), WebUiFilter::resource);

    public WebUiFilter(WebUiSessions sessions) {
        this.sessions = sessions;
    }

    private static @Nullable String resource(String name) {
        return switch (name) {
            case "" -> OURS + "page.html";
            case "preact.js" -> preact() + "dist/preact.module.js";
            case "hooks.js" -> preact() + "hooks/dist/hooks.module.js";
            case "htm.js" ->
                    WebJars.folder("org.mvnpm", "htm", "_static") + "dist/htm.module.js";
            default -> ours(name);
        };
    }

    private static String preact() {
        return WebJars.folder("org.webjars.npm", "preact", "webjars");
    }

    private static @Nullable String ours(String name) {
        boolean there =
                FILE.matcher(name).matches() && WebUiFilter.class.getResource(OURS + name) != null;
        return there ? OURS + name : null;
    }

    @Override
    public void doFilter(ServletRequest servlet, ServletResponse answer, FilterChain chain)
            throws IOException, ServletException {
        var request = (HttpServletRequest) servlet;
        var response = (HttpServletResponse) answer;
        switch (RequestContext.of(request).info().path()) {
            case LoginCodeHandler.PATH -> chain.doFilter(request, response);
            case SESSION_PATH -> session(request, response);
            default -> page.serve(request, response);
        }
    }

    private void session(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        switch (request.getMethod()) {
            case "POST" -> SecretResponseWriter.write("token", sessions.begin(bearer(request)), response);
            case "DELETE" -> {
                sessions.end(bearer(request));
                response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            }
            default -> throw ApiException.methodNotAllowed();
        }
    }

    private static String bearer(HttpServletRequest request) {
        var header = request.getHeader("Authorization");
        var secret = BEARER.matcher(header == null ? "" : header);
        if (!secret.matches()) {
            throw ApiException.unauthorized();
        }
        return secret.group(1);
    }
}
