/** Authorizers, which decide whether a user may perform a request. */
@NullMarked
package dev.kaptan.plugin.authorization;

import org.jspecify.annotations.NullMarked;
