/**
 * The in-memory multi-version store. Applies commands deterministically and serves reads at any
 * retained revision. It never performs I/O, reads a clock or generates random numbers.
 */
@NullMarked
package dev.kaptan.state.mvcc;

import org.jspecify.annotations.NullMarked;
