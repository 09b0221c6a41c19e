/**
 * Lets users in by the tokens of identity providers (OpenID Connect), as upstream's {@code
 * AuthenticationConfiguration} says. It never issues a token.
 */
@NullMarked
package dev.kaptan.gateway.oidc;

import org.jspecify.annotations.NullMarked;
