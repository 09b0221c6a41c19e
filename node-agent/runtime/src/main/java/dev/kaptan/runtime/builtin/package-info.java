/**
 * Generates Kaptan's built-in images: programs of a few hundred bytes, written by a small
 * assembler, and their archives. It needs no registry, compiler or files.
 */
@NullMarked
package dev.kaptan.runtime.builtin;

import org.jspecify.annotations.NullMarked;
