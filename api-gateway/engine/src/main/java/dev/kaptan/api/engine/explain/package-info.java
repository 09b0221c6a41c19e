/**
 * Explains why a user may or may not perform an action, which grants would allow it, and what
 * admission would do to a write. It is read-only and only reports the decisions of the authorizers
 * and the admission chain.
 */
@NullMarked
package dev.kaptan.api.engine.explain;

import org.jspecify.annotations.NullMarked;
