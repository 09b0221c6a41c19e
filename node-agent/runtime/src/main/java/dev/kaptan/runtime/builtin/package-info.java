/**
 * Makes the images that Kaptan brings out of nothing: programs of a few hundred bytes, written by a
 * small assembler, and their archives. It needs no registry, no compiler and no file.
 */
@NullMarked
package dev.kaptan.runtime.builtin;

import org.jspecify.annotations.NullMarked;
