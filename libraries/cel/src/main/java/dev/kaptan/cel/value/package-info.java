/**
 * What expressions compute with: values, their equality, order and type, and the budget that their
 * evaluation may spend. Bool, string, double, list and map are Java's own; int is {@code Long}.
 */
@NullMarked
package dev.kaptan.cel.value;

import org.jspecify.annotations.NullMarked;
