/** Authenticators, which turn a bearer token into a user. */
@NullMarked
package dev.kaptan.plugin.authentication;

import org.jspecify.annotations.NullMarked;
