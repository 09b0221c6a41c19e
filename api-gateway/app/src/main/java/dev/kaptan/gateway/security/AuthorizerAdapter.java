package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.status.ApiException;

import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationResult;

import java.util.function.Supplier;

/**
 * Adapts the engine's authorizer to Spring Security. A denial carries the Status that explains it
 * to the user.
 */
final class AuthorizerAdapter {

    private final Supplier<Authorizer> authorizer;

    AuthorizerAdapter(Supplier<Authorizer> authorizer) {
        this.authorizer = authorizer;
    }

    private static final AuthorizationResult GRANTED = new AuthorizationDecision(true);

    /** A denial, with the Status to send. */
    record DeniedResult(ApiException status) implements AuthorizationResult {
        @Override
        public boolean isGranted() {
            return false;
        }
    }

    AuthorizationResult decide(User user, RequestInfo request) {
        var deniedResult = new PermissionChecker(authorizer.get()).denial(user, request);
        return deniedResult == null ? GRANTED : new DeniedResult(deniedResult);
    }
}
