/**
 * Runs one benchmark by name and prints a table of medians, with the command and a description of
 * the host. Never asserts on timings.
 */
@NullMarked
package dev.kaptan.benchmarks;

import org.jspecify.annotations.NullMarked;
