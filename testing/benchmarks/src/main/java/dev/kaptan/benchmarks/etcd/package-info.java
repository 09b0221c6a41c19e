/**
 * Benchmarks any etcd v3 endpoint through plain generated stubs, independently of its
 * implementation.
 */
@NullMarked
package dev.kaptan.benchmarks.etcd;

import org.jspecify.annotations.NullMarked;
