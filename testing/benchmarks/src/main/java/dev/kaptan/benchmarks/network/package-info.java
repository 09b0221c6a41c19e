/** Benchmarks the node agent's Ingress proxy and DNS server. Never changes the host's rules. */
@NullMarked
package dev.kaptan.benchmarks.network;

import org.jspecify.annotations.NullMarked;
