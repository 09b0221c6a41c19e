/** Benchmarks the scheduling loop in-process, without an API server. */
@NullMarked
package dev.kaptan.benchmarks.scheduler;

import org.jspecify.annotations.NullMarked;
