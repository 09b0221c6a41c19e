/**
 * Reads container statistics from the kernel: cgroup v1 and v2 files, and network interface
 * counters. It never calls a container engine.
 */
@NullMarked
package dev.kaptan.runtime.kernel;

import org.jspecify.annotations.NullMarked;
