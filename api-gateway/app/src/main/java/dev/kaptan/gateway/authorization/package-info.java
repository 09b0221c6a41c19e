/**
 * Builds the authorizer chain from upstream's configuration files. The only authorizer implemented
 * here is ABAC.
 */
@NullMarked
package dev.kaptan.gateway.authorization;

import org.jspecify.annotations.NullMarked;
