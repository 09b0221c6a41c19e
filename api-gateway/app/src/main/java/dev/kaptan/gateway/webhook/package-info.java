/**
 * Authentication and authorization webhooks, which the administrator configures. Users can neither
 * choose nor change them.
 */
@NullMarked
package dev.kaptan.gateway.webhook;

import org.jspecify.annotations.NullMarked;
