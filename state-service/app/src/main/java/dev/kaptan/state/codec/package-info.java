/** Low-level binary encoding of numbers, byte arrays and strings. */
@NullMarked
package dev.kaptan.state.codec;

import org.jspecify.annotations.NullMarked;
