/**
 * An API server with an in-memory store, for kaptan-junit and for the tests of Kaptan's own
 * components. It trusts its clients and must not be used in production.
 */
@NullMarked
package dev.kaptan.api.engine.endpoints.loopback;

import org.jspecify.annotations.NullMarked;
