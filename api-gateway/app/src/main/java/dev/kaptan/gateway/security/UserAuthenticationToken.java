package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;

import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;

/**
 * Wraps a user as a Spring Security authentication. Groups are not mapped to authorities, because
 * RBAC makes the decisions.
 */
final class UserAuthenticationToken extends AbstractAuthenticationToken {

    private static final long serialVersionUID = 1L;

    private final transient AuthenticatedUser user;

    UserAuthenticationToken(AuthenticatedUser user) {
        super(AuthorityUtils.NO_AUTHORITIES);
        this.user = user;
        super.setAuthenticated(true);
    }

    @Override
    public AuthenticatedUser getPrincipal() {
        return user;
    }

    @Override
    public String getName() {
        return user.user().name();
    }

    @Override
    public Object getCredentials() {
        return "";
    }
}
