/** Measures clusters inside of tests, in JVMs of their own. */
@NullMarked
package dev.kaptan.benchmarks.testing;

import org.jspecify.annotations.NullMarked;
