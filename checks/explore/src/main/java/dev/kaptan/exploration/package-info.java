/**
 * Finds bugs in an operator that is any program; see {@link
 * dev.kaptan.exploration.OperatorExploration}.
 */
@NullMarked
package dev.kaptan.exploration;

import org.jspecify.annotations.NullMarked;
