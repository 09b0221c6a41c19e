package dev.kaptan.agent.server;

import dev.kaptan.client.boot.DelegatedAuthorizer;
import dev.kaptan.service.certificate.CertificateSubject;
import dev.kaptan.service.http.ConnectionLimits;

import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpec;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpecBuilder;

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
import java.util.function.Function;

/**
 * Accepts clients whose verified certificate has an allowed common name. Accepts another
 * certificate or a bearer token if the API server grants its user the {@link KubeletPermission} of
 * the request.
 */
public final class KubeletAuthFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private static final String CERTIFICATES = "jakarta.servlet.request.X509Certificate";

    private final String node;
    private final transient Set<String> allowed;
    private final transient DelegatedAuthorizer reviews;

    KubeletAuthFilter(String node, Collection<String> allowed, DelegatedAuthorizer reviews) {
        this.node = node;
        this.allowed = Set.copyOf(allowed);
        this.reviews = reviews;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var client = subject(request);
        var user = client == null ? null : client.user();
        if (user != null && allowed.contains(user)) {
            ConnectionLimits.markAuthenticated(request::getAttribute);
            chain.doFilter(request, response);
            return;
        }
        var permission = KubeletPermission.of(request.getMethod(), request.getRequestURI());
        int verdict = authorize(request, client, permission);
        switch (verdict) {
            case HttpServletResponse.SC_OK -> chain.doFilter(request, response);
            case HttpServletResponse.SC_FORBIDDEN ->
                    respond(
                            response,
                            verdict,
                            "Forbidden (%s%s)"
                                    .formatted(
                                            user == null ? "" : "user=" + user + ", ", permission));
            case HttpServletResponse.SC_UNAUTHORIZED -> respond(response, verdict, "Unauthorized");
            default -> respond(response, verdict, "the API server is not responding");
        }
    }

    private int authorize(
            HttpServletRequest request,
            @Nullable CertificateSubject client,
            KubeletPermission permission) {
        for (var subresource : permission.subresources()) {
            var attributes = attributes(permission.verb(), subresource);
            int verdict =
                    client == null
                            ? reviews.authorize(request, attributes)
                            : reviews.authorize(request, client, attributes);
            if (verdict != HttpServletResponse.SC_FORBIDDEN) {
                return verdict;
            }
        }
        return HttpServletResponse.SC_FORBIDDEN;
    }

    private Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> attributes(
            String verb, String subresource) {
        return user ->
                user.withNewResourceAttributes()
                        .withVerb(verb)
                        .withVersion("v1")
                        .withResource("nodes")
                        .withSubresource(subresource)
                        .withName(node)
                        .endResourceAttributes()
                        .build();
    }

    private static void respond(HttpServletResponse response, int code, String text)
            throws IOException {
        response.setStatus(code);
        response.setContentType("text/plain");
        response.getWriter().println(text);
    }

    private static @Nullable CertificateSubject subject(HttpServletRequest request) {
        return request.getAttribute(CERTIFICATES) instanceof X509Certificate[] chain
                        && chain.length > 0
                ? CertificateSubject.of(chain[0].getSubjectX500Principal())
                : null;
    }
}
