package dev.kaptan.api.engine.authorization;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;

/** Decides whether a user may perform a request. */
@FunctionalInterface
public interface Authorizer {

    Decision authorize(User user, RequestInfo request);

    /**
     * An authorization decision. If every authorizer in a union returns {@code NoOpinion}, the
     * request is denied.
     */
    sealed interface Decision {

        /** Returns a human-readable reason, which may be empty. */
        String reason();

        record Allowed(String reason) implements Decision {}

        record Denied(String reason) implements Decision {}

        record NoOpinion(String reason) implements Decision {}
    }
}
