/**
 * Utilities for the host's directories, mounts and networks. They do not depend on a container
 * engine.
 */
@NullMarked
package dev.kaptan.runtime.host;

import org.jspecify.annotations.NullMarked;
