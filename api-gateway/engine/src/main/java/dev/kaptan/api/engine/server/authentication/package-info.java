/**
 * Determines the user of a request from its credentials and impersonation headers. This package
 * does not authorize.
 */
@NullMarked
package dev.kaptan.api.engine.server.authentication;

import org.jspecify.annotations.NullMarked;
