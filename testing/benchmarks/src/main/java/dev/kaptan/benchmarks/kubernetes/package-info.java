/** Benchmarks any Kubernetes endpoint through its HTTP API, independently of its implementation. */
@NullMarked
package dev.kaptan.benchmarks.kubernetes;

import org.jspecify.annotations.NullMarked;
