package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.User;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;

/**
 * Wraps the request's user as a Spring Security authentication. Groups are not mapped to
 * authorities, because RBAC makes the decisions.
 */
public final class UserAuthenticationToken extends AbstractAuthenticationToken {

    private static final long serialVersionUID = 1L;

    private final transient User user;

    UserAuthenticationToken(User user) {
        super(AuthorityUtils.NO_AUTHORITIES);
        this.user = user;
        super.setAuthenticated(true);
    }

    /** Returns the user of the current thread's request. */
    public static User current() {
        if (SecurityContextHolder.getContext().getAuthentication()
                instanceof UserAuthenticationToken known) {
            return known.user;
        }
        throw new IllegalStateException("the request was not authenticated");
    }

    static void set(User user) {
        SecurityContextHolder.setContext(
                new SecurityContextImpl(new UserAuthenticationToken(user)));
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
