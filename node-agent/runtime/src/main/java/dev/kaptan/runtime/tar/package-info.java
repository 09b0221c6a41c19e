/** Reads tar archives as images hold them. It never writes files. */
@NullMarked
package dev.kaptan.runtime.tar;

import org.jspecify.annotations.NullMarked;
