/** The built-in kinds, loaded from an index that is generated at build time. */
@NullMarked
package dev.kaptan.api.model.builtin;

import org.jspecify.annotations.NullMarked;
