/**
 * Creates, limits and removes the cgroups above containers, in the way that the engine's cgroup
 * driver requires. Never moves a process: the engine does that.
 */
@NullMarked
package dev.kaptan.runtime.cgroup;

import org.jspecify.annotations.NullMarked;
