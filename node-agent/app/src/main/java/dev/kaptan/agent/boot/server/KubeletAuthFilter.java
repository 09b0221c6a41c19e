package dev.kaptan.agent.boot.server;

import dev.kaptan.client.boot.DelegatedAuthorizer;
import dev.kaptan.service.certificate.CertificateSubject;
import dev.kaptan.service.http.ConnectionLimits;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Set;

/**
 * Accepts clients whose verified certificate has an allowed common name. Accepts a bearer token if
 * the API server grants its user the {@link KubeletPermission} of the request.
 */
final class KubeletAuthFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private static final String CERTIFICATES = "jakarta.servlet.request.X509Certificate";

    private final String node;
    private final transient Set<String> allowed;
    private final transient DelegatedAuthorizer tokens;

    KubeletAuthFilter(String node, Collection<String> allowed, DelegatedAuthorizer tokens) {
        this.node = node;
        this.allowed = Set.copyOf(allowed);
        this.tokens = tokens;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var client = commonName(request);
        var permission = KubeletPermission.of(request.getMethod(), request.getRequestURI());
        if (isAllowed(client)) {
            ConnectionLimits.markAuthenticated(request::getAttribute);
            chain.doFilter(request, response);
        } else if (client == null) {
            int verdict = authorizeToken(request, permission);
            switch (verdict) {
                case HttpServletResponse.SC_OK -> chain.doFilter(request, response);
                case HttpServletResponse.SC_FORBIDDEN ->
                        respond(response, verdict, "Forbidden (" + permission + ")");
                case HttpServletResponse.SC_UNAUTHORIZED ->
                        respond(response, verdict, "Unauthorized");
                default -> respond(response, verdict, "the API server is not responding");
            }
        } else {
            respond(
                    response,
                    HttpServletResponse.SC_FORBIDDEN,
                    "Forbidden (user=%s, %s)".formatted(client, permission));
        }
    }

    private int authorizeToken(HttpServletRequest request, KubeletPermission permission) {
        for (var subresource : permission.subresources()) {
            int verdict = authorizeToken(request, permission.verb(), subresource);
            if (verdict != HttpServletResponse.SC_FORBIDDEN) {
                return verdict;
            }
        }
        return HttpServletResponse.SC_FORBIDDEN;
    }

    private int authorizeToken(HttpServletRequest request, String verb, String subresource) {
        return tokens.authorize(
                request,
                user ->
                        user.withNewResourceAttributes()
                                .withVerb(verb)
                                .withVersion("v1")
                                .withResource("nodes")
                                .withSubresource(subresource)
                                .withName(node)
                                .endResourceAttributes()
                                .build());
    }

    private boolean isAllowed(@Nullable String client) {
        return client != null && allowed.contains(client);
    }

    private static void respond(HttpServletResponse response, int code, String text)
            throws IOException {
        response.setStatus(code);
        response.setContentType("text/plain");
        response.getWriter().println(text);
    }

    private static @Nullable String commonName(HttpServletRequest request) {
        return request.getAttribute(CERTIFICATES) instanceof X509Certificate[] chain
                        && chain.length > 0
                ? CertificateSubject.of(chain[0].getSubjectX500Principal()).user()
                : null;
    }
}
