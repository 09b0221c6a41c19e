/** Observes the host's processes and containers from outside. */
@NullMarked
package dev.kaptan.benchmarks.process;

import org.jspecify.annotations.NullMarked;
