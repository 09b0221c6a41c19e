/**
 * Authenticates users by OpenID Connect tokens, as configured by upstream's {@code
 * AuthenticationConfiguration}. This package does not issue tokens.
 */
@NullMarked
package dev.kaptan.gateway.oidc;

import org.jspecify.annotations.NullMarked;
