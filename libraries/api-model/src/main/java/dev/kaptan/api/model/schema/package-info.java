/**
 * Structural schemas and pure functions over them. This package is independent of specific kinds.
 */
@NullMarked
package dev.kaptan.api.model.schema;

import org.jspecify.annotations.NullMarked;
