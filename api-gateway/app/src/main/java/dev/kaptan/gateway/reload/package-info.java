/**
 * Reloads configuration files that change while the server runs. This package is independent of
 * their formats.
 */
@NullMarked
package dev.kaptan.gateway.reload;

import org.jspecify.annotations.NullMarked;
