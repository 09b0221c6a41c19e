/**
 * An API server on a plain HTTP loopback port, used only by kaptan-junit clusters and by tests of
 * API clients.
 */
@NullMarked
package dev.kaptan.api.engine.endpoints.loopback;

import org.jspecify.annotations.NullMarked;
