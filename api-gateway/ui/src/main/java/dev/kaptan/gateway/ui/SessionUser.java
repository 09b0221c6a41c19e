package dev.kaptan.gateway.ui;

import dev.kaptan.plugin.authentication.User;

import java.time.Instant;

/**
 * A user who logs in to the web UI.
 *
 * @param certificateExpiry the expiry of the user's client certificate
 */
record SessionUser(User user, Instant certificateExpiry) {}
