package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.status.ApiException;

import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationResult;

import java.util.function.Supplier;

/** Asks the engine's authorizer; a refusal carries the Status that tells the user why. */
final class AuthorizerAdapter {

    private final Supplier<Authorizer> authorizer;

    AuthorizerAdapter(Supplier<Authorizer> authorizer) {
        this.authorizer = authorizer;
    }

    private static final AuthorizationResult GRANTED = new AuthorizationDecision(true);

    /** A refusal, with the Status to send. */
    record DeniedResult(ApiException status) implements AuthorizationResult {
        @Override
        public boolean isGranted() {
            return false;
        }
    }

    AuthorizationResult decide(User user, RequestInfo request) {
        var refusal = new PermissionChecker(authorizer.get()).refusal(user, request);
        return refusal == null ? GRANTED : new DeniedResult(refusal);
    }
}
