package dev.kaptan.gateway.ui;

import dev.kaptan.plugin.authentication.User;

import java.time.Instant;
import java.util.UUID;

/**
 * A user who logs in to the web UI.
 *
 * @param expiry when the login ends, at the latest with the user's client certificate
 * @param login identifies the login, which has a new token after each restart
 */
record SessionUser(User user, Instant expiry, String login) {

    SessionUser(User user, Instant expiry) {
        this(user, expiry, UUID.randomUUID().toString());
    }

    SessionUser endingBy(Instant latest) {
        return latest.isBefore(expiry) ? new SessionUser(user, latest, login) : this;
    }
}
