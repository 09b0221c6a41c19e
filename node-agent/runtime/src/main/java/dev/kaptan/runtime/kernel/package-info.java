/**
 * Reads the kernel's accounting for a container's processes: cgroups v1 and v2, and their network
 * interfaces. It never calls an engine.
 */
@NullMarked
package dev.kaptan.runtime.kernel;

import org.jspecify.annotations.NullMarked;
