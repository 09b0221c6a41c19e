/**
 * One run of an exploration: supervises the operator, injects one fault at one of its writes, and
 * reads the final state.
 */
@NullMarked
package dev.kaptan.testcluster.explore;

import org.jspecify.annotations.NullMarked;
