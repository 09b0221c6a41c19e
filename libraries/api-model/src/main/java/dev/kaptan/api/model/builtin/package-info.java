/**
 * The built-in kinds, loaded from the index that the build compiles. This package does not serve
 * them.
 */
@NullMarked
package dev.kaptan.api.model.builtin;

import org.jspecify.annotations.NullMarked;
