package dev.kaptan.gateway.security;

import dev.kaptan.gateway.http.WebSocketProtocols;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;

/**
 * An unverified bearer token. The token is not exposed as the principal, because Spring Security
 * logs principals.
 */
final class BearerToken extends AbstractAuthenticationToken {

    private static final long serialVersionUID = 1L;
    private static final String SCHEME = "bearer ";

    private final transient String token;

    private BearerToken(String token) {
        super(AuthorityUtils.NO_AUTHORITIES);
        this.token = token;
    }

    /** Reads the Authorization header or, for browsers, a WebSocket subprotocol. */
    static @Nullable BearerToken of(HttpServletRequest request) {
        var header = request.getHeader("Authorization");
        if (header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            var token = header.substring(SCHEME.length()).strip();
            return token.isEmpty() ? null : new BearerToken(token);
        }
        return WebSocketProtocols.isUpgradeRequest(request)
                ? WebSocketProtocols.bearerToken(request).map(BearerToken::new).orElse(null)
                : null;
    }

    @Override
    public String getCredentials() {
        return token;
    }

    @Override
    public String getPrincipal() {
        return "";
    }
}
