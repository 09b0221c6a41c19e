/**
 * Tells people why a user may do something, what would have to be granted, and what admission makes
 * of a write. It decides nothing: the authorizers and the admission chain do. It writes nothing.
 */
@NullMarked
package dev.kaptan.api.engine.authorization.explain;

import org.jspecify.annotations.NullMarked;
