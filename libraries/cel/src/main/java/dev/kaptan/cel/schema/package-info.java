/**
 * Adapts schema-typed objects to CEL: types, escaped field names, and values that are read lazily
 * from JSON.
 */
@NullMarked
package dev.kaptan.cel.schema;

import org.jspecify.annotations.NullMarked;
