/**
 * Utilities for the host's directories, mounts and networks, used by engines, volumes and clusters.
 * Independent of containers.
 */
@NullMarked
package dev.kaptan.runtime.host;

import org.jspecify.annotations.NullMarked;
