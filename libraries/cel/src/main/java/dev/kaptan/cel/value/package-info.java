/**
 * CEL runtime values with their equality, ordering and types, and the evaluation budget. bool,
 * string, double, list and map use Java types, and int is {@code Long}.
 */
@NullMarked
package dev.kaptan.cel.value;

import org.jspecify.annotations.NullMarked;
