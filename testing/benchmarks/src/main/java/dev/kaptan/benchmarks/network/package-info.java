/**
 * Benchmarks the node agent's Pod networking: Service rules and DNS. Runs in network namespaces and
 * on loopback, and never changes the host's rules.
 */
@NullMarked
package dev.kaptan.benchmarks.network;

import org.jspecify.annotations.NullMarked;
