package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.authorization.Permissions;
import dev.kaptan.api.engine.request.RequestInfo;
import dev.kaptan.api.model.status.ApiException;

import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationResult;

import java.util.function.Supplier;

/** Asks the engine's authorizer; a refusal carries the Status that tells the user why. */
final class Access {

    private final Supplier<Authorizer> authorizer;

    Access(Supplier<Authorizer> authorizer) {
        this.authorizer = authorizer;
    }

    private static final AuthorizationResult GRANTED = new AuthorizationDecision(true);

    /** A refusal, with the Status to send. */
    record Refusal(ApiException status) implements AuthorizationResult {
        @Override
        public boolean isGranted() {
            return false;
        }
    }

    AuthorizationResult decide(User user, RequestInfo request) {
        var refusal = new Permissions(authorizer.get()).refusal(user, request);
        return refusal == null ? GRANTED : new Refusal(refusal);
    }
}
