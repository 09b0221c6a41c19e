/**
 * Validation of the metadata that all objects have. This package is independent of specific kinds.
 */
@NullMarked
package dev.kaptan.api.model.meta;

import org.jspecify.annotations.NullMarked;
