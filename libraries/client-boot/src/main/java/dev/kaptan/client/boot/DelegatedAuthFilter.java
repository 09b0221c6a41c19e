package dev.kaptan.client.boot;

import io.fabric8.kubernetes.client.KubernetesClient;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.util.Locale;

/**
 * Asks the API server to authenticate each request's bearer token and to authorize its path. The
 * health check is open to all clients.
 */
public final class DelegatedAuthFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final String HEALTH = "/healthz";

    private final transient DelegatedAuthorizer access;

    public DelegatedAuthFilter(KubernetesClient client) {
        this.access = new DelegatedAuthorizer(client);
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        int verdict =
                request.getRequestURI().equals(HEALTH)
                        ? HttpServletResponse.SC_OK
                        : authorize(request);
        if (verdict == HttpServletResponse.SC_OK) {
            chain.doFilter(request, response);
        } else {
            response.setStatus(verdict);
            response.setContentType("text/plain");
            response.getWriter().println(errorMessage(verdict));
        }
    }

    private static String errorMessage(int verdict) {
        return switch (verdict) {
            case HttpServletResponse.SC_UNAUTHORIZED -> "Unauthorized: a bearer token is needed";
            case HttpServletResponse.SC_FORBIDDEN -> "Forbidden";
            default -> "cannot authorize the request: the API server is not responding";
        };
    }

    private int authorize(HttpServletRequest request) {
        return access.authorize(
                request,
                user ->
                        user.withNewNonResourceAttributes()
                                .withPath(request.getRequestURI())
                                .withVerb(request.getMethod().toLowerCase(Locale.ROOT))
                                .endNonResourceAttributes()
                                .build());
    }
}
