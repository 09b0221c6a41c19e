/**
 * Makes every authorization decision with Spring Security's {@code AuthorizationManager}s, and
 * orders the authenticators of a gateway (ADR 116). The engine evaluates the rules. This package
 * never reads a request body.
 */
@NullMarked
package dev.kaptan.gateway.security;

import org.jspecify.annotations.NullMarked;
