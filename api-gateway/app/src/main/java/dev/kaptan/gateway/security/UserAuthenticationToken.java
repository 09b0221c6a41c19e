package dev.kaptan.gateway.security;

import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;

import java.time.Instant;

/**
 * Wraps the request's user as a Spring Security authentication. Groups are not mapped to
 * authorities, because RBAC makes the decisions.
 */
public final class UserAuthenticationToken extends AbstractAuthenticationToken {

    private static final long serialVersionUID = 1L;

    private final transient User user;
    private final @Nullable Instant certificateExpiry;

    UserAuthenticationToken(User user, @Nullable Instant certificateExpiry) {
        super(AuthorityUtils.NO_AUTHORITIES);
        this.user = user;
        this.certificateExpiry = certificateExpiry;
        super.setAuthenticated(true);
    }

    /** Returns the user of the current thread's request. */
    public static User current() {
        return from(SecurityContextHolder.getContext().getAuthentication()).user;
    }

    /**
     * Returns when the current user's client certificate expires. Returns null if the user is
     * impersonated or did not authenticate with a certificate.
     */
    public static @Nullable Instant currentCertificateExpiry() {
        return from(SecurityContextHolder.getContext().getAuthentication()).certificateExpiry;
    }

    static UserAuthenticationToken from(@Nullable Authentication authentication) {
        if (authentication instanceof UserAuthenticationToken known) {
            return known;
        }
        throw new IllegalStateException("the request was not authenticated");
    }

    void setAsCurrent() {
        SecurityContextHolder.setContext(new SecurityContextImpl(this));
    }

    @Override
    public User getPrincipal() {
        return user;
    }

    @Override
    public String getName() {
        return user.name();
    }

    @Override
    public Object getCredentials() {
        return "";
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UserAuthenticationToken that && user.equals(that.user);
    }

    @Override
    public int hashCode() {
        return user.hashCode();
    }
}
