package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.gateway.audit.AuditFilter;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;

import jakarta.servlet.Filter;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.FilterChainProxy;
import org.springframework.security.web.access.ExceptionTranslationFilter;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.savedrequest.NullRequestCache;
import org.springframework.security.web.util.matcher.AnyRequestMatcher;

import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Builds the security filter chain in the order of upstream's handler chain: authentication,
 * impersonation, flow control, authorization. It is assembled manually, because the
 * browser-oriented filters that {@code HttpSecurity} adds would slow down every request.
 */
public final class SecurityChainFactory {

    private SecurityChainFactory() {}

    /**
     * Builds the filter chain.
     *
     * @param audit null if auditing is disabled
     * @param flowControl the filters between impersonation and authorization
     */
    public static FilterChainProxy of(
            Supplier<ApiServer> engine,
            Supplier<List<X509Certificate>> clientAuthorities,
            AuthenticatorConfig tokens,
            @Nullable AuditFilter audit,
            Clock clock,
            List<Filter> flowControl) {
        var translation =
                new ExceptionTranslationFilter(
                        SecurityErrorResponses::unauthorized, new NullRequestCache());
        translation.setAccessDeniedHandler(SecurityErrorResponses::forbidden);
        var filters = new ArrayList<Filter>();
        if (audit != null) {
            filters.add(audit);
        }
        filters.add(translation);
        filters.add(
                new AuthenticationFilter(
                        providers(engine, clientAuthorities, tokens, clock),
                        tokens.anonymous(),
                        new AuthenticationFailureThrottle(System::nanoTime, Thread::sleep)));
        if (audit != null) {
            filters.add(audit.afterAuthentication());
        }
        filters.add(
                new ImpersonationFilter(
                        new RequestAuthorizationManager(() -> engine.get().authorizer())));
        if (audit != null) {
            filters.add(audit.afterImpersonation());
        }
        filters.addAll(flowControl);
        filters.add(authorization(() -> withAuditAnnotations(engine.get().authorizer())));
        var proxy =
                new FilterChainProxy(
                        new DefaultSecurityFilterChain(AnyRequestMatcher.INSTANCE, filters));
        proxy.setFirewall(new PermissiveHttpFirewall());
        return proxy;
    }

    /** Adds each decision and its reason to the audit annotations. */
    private static Authorizer withAuditAnnotations(Authorizer authorizer) {
        return (user, request) -> {
            var decision = authorizer.authorize(user, request);
            boolean allowed = decision instanceof Decision.Allowed;
            AuditAnnotations.add("authorization.k8s.io/decision", allowed ? "allow" : "forbid");
            AuditAnnotations.add("authorization.k8s.io/reason", decision.reason());
            return decision;
        };
    }

    private static AuthorizationFilter authorization(Supplier<Authorizer> authorizer) {
        var manager = new RequestAuthorizationManager(authorizer);
        return new AuthorizationFilter(
                (user, request) -> manager.authorize(user, RequestContext.of(request).info()));
    }

    /** Creates one provider per authentication mechanism, in the order in which they are tried. */
    private static ProviderManager providers(
            Supplier<ApiServer> engine,
            Supplier<List<X509Certificate>> clientAuthorities,
            AuthenticatorConfig tokens,
            Clock clock) {
        var authenticators = new ArrayList<>(tokens.local());
        authenticators.add(
                (token, audiences) -> engine.get().tokens().authenticate(token, audiences));
        authenticators.addAll(tokens.remote());
        var providers = new ArrayList<AuthenticationProvider>();
        providers.add(new X509AuthenticationProvider(clientAuthorities, clock));
        authenticators.forEach(each -> providers.add(new BearerTokenAuthenticationProvider(each)));
        return new ProviderManager(providers);
    }
}
