/**
 * CEL runtime values with their equality, ordering and types, and the evaluation budget. CEL's
 * bool, int, double, string and list are plain Java values; int is {@code Long}.
 */
@NullMarked
package dev.kaptan.cel.value;

import org.jspecify.annotations.NullMarked;
