package dev.kaptan.plugin.authorization;

import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.authentication.User;

/**
 * Learns which requests the API server has authenticated and denied. Unlike other plugins, it runs
 * on the request's thread and has no timeout, so it must not block. If it throws, the failure is
 * logged and the request goes on.
 */
public interface AccessListener extends Plugin {

    /** Called for each request with a valid client certificate or bearer token. */
    default void authenticated(User user) {}

    /**
     * Called for each request that gets 401 Unauthorized for its credentials.
     *
     * @param reason which the client does not see
     */
    default void rejected(String reason) {}

    /**
     * Called for each request or impersonation that the authorizers do not allow. Access reviews
     * and the further checks of admission do not count.
     *
     * @param reason as the client sees it; may be empty
     */
    default void denied(User user, RequestInfo request, String reason) {}
}
