/**
 * Runs any program as the operator, confined to the cluster of a run, and leaves no process behind.
 */
@NullMarked
package dev.kaptan.exploration.process;

import org.jspecify.annotations.NullMarked;
