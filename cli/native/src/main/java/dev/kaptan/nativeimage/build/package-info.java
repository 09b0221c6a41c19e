/** Runs inside the native image builder, and tells it what is reached by reflection. */
@NullMarked
package dev.kaptan.nativeimage.build;

import org.jspecify.annotations.NullMarked;
