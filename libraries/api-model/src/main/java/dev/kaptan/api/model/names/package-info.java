/**
 * Validation of names, keys and values, with upstream's messages. This package works on strings,
 * not objects.
 */
@NullMarked
package dev.kaptan.api.model.names;

import org.jspecify.annotations.NullMarked;
