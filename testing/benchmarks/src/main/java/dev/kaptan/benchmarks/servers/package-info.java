/**
 * Compares two API servers that it starts itself, with a client that takes little of the machine.
 * Never touches a cluster that runs already.
 */
@NullMarked
package dev.kaptan.benchmarks.servers;

import org.jspecify.annotations.NullMarked;
