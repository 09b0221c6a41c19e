/**
 * Compares two API servers that the benchmark starts itself, using a lightweight client. Never
 * touches an existing cluster.
 */
@NullMarked
package dev.kaptan.benchmarks.servers;

import org.jspecify.annotations.NullMarked;
