package dev.kaptan.api.engine.authorization;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.Authorizer.Decision;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

/** Asks an authorizer, and refuses in upstream's words. */
public record PermissionChecker(Authorizer authorizer) {

    /**
     * Requires a right beyond that of the request itself.
     *
     * @throws ApiException Forbidden
     */
    public void require(User user, RequestInfo request) {
        ApiException refusal = refusal(user, request);
        if (refusal != null) {
            throw refusal;
        }
    }

    /** The error for a user without permission for a request; null if the user has it. */
    public @Nullable ApiException refusal(User user, RequestInfo request) {
        return switch (authorizer.authorize(user, request)) {
            case Decision.Allowed(var reason) -> null;
            case Decision.Denied(var reason) -> refusal(user, request, reason);
            case Decision.NoOpinion(var reason) -> refusal(user, request, reason);
        };
    }

    private static ApiException refusal(User user, RequestInfo request, String reason) {
        if (!request.resourceRequest()) {
            return ApiException.pathDenied(user.name(), request.verb(), request.path(), reason);
        }
        var access =
                new ApiException.DeniedAccess(
                        request.verb(),
                        request.apiGroup(),
                        request.resource(),
                        request.subresource(),
                        request.namespace(),
                        request.name());
        return ApiException.accessDenied(user.name(), access, reason);
    }
}
