package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.authentication.User;

import java.time.Instant;

/**
 * A user who signs in to the page.
 *
 * @param until the end of the certificate that proves who it is
 */
record SessionUser(User user, Instant until) {}
