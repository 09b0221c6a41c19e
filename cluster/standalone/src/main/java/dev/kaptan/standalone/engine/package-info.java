/** Selects and maintains the container engine of a cluster. */
@NullMarked
package dev.kaptan.standalone.engine;

import org.jspecify.annotations.NullMarked;
