/** Reads the tar archives in images. It never writes files. */
@NullMarked
package dev.kaptan.runtime.tar;

import org.jspecify.annotations.NullMarked;
