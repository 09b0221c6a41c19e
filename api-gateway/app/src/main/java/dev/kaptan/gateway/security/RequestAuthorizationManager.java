package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.core.Authentication;

import java.util.function.Supplier;

/**
 * Authorizes API requests with the engine's authorizers. It never abstains, because Spring Security
 * treats that as permission.
 */
record RequestAuthorizationManager(Supplier<Authorizer> authorizer)
        implements AuthorizationManager<RequestInfo> {

    private static final AuthorizationResult GRANTED = new AuthorizationDecision(true);

    /** A denial, with the Status that explains it to the user. */
    record DeniedResult(ApiException status) implements AuthorizationResult {
        @Override
        public boolean isGranted() {
            return false;
        }
    }

    @Override
    public AuthorizationResult authorize(
            Supplier<? extends @Nullable Authentication> authentication, RequestInfo request) {
        var user = UserAuthenticationToken.from(authentication.get()).getPrincipal();
        var denial = new PermissionChecker(authorizer.get()).denial(user, request);
        return denial == null ? GRANTED : new DeniedResult(denial);
    }
}
