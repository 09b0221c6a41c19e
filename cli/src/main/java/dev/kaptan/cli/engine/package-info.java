/** Selects and maintains the container engine of a cluster. */
@NullMarked
package dev.kaptan.cli.engine;

import org.jspecify.annotations.NullMarked;
