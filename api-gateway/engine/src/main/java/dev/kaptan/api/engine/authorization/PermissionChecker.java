package dev.kaptan.api.engine.authorization;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

/** Checks permissions with an authorizer and builds upstream's Forbidden errors. */
public record PermissionChecker(Authorizer authorizer) {

    /**
     * Requires a permission in addition to that of the request itself.
     *
     * @throws ApiException Forbidden if the user lacks it
     */
    public void require(User user, RequestInfo request) {
        ApiException rejection = denial(user, request);
        if (rejection != null) {
            throw rejection;
        }
    }

    /** Returns the Forbidden error for a request, or null if the user is allowed. */
    public @Nullable ApiException denial(User user, RequestInfo request) {
        return switch (authorizer.authorize(user, request)) {
            case Decision.Allowed(var reason) -> null;
            case Decision.Denied(var reason) -> denial(user, request, reason);
            case Decision.NoOpinion(var reason) -> denial(user, request, reason);
        };
    }

    /** Returns the Forbidden error for a request that an authorizer has not allowed. */
    public static ApiException denial(User user, RequestInfo request, String reason) {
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
