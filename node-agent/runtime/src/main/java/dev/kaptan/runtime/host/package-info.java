/**
 * Directories, mounts and networks of the machine, for engines, volumes and clusters alike. It
 * knows nothing of containers.
 */
@NullMarked
package dev.kaptan.runtime.host;

import org.jspecify.annotations.NullMarked;
