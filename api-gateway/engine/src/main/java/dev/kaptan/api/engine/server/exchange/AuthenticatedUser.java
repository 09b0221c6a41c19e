package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * The user of a request.
 *
 * @param certificateExpiry null if the user is impersonated or sent no client certificate
 */
public record AuthenticatedUser(User user, @Nullable Instant certificateExpiry) {

    public static AuthenticatedUser of(User user) {
        return new AuthenticatedUser(user, null);
    }
}
