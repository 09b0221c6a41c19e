/** Converts between JSON or YAML text and trees. This package knows nothing about API semantics. */
@NullMarked
package dev.kaptan.api.model.json;

import org.jspecify.annotations.NullMarked;
