/**
 * The container runtime on a Docker engine: every object is a labeled container, and no state is
 * stored elsewhere. It never touches the containers of other nodes or users.
 */
@NullMarked
package dev.kaptan.runtime.docker;

import org.jspecify.annotations.NullMarked;
