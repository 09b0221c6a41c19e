/** Benchmarks clusters embedded in tests, in separate JVMs. */
@NullMarked
package dev.kaptan.benchmarks.testing;

import org.jspecify.annotations.NullMarked;
