/** Exports traces to a collector. What is traced is decided elsewhere. */
@NullMarked
package dev.kaptan.service.trace;

import org.jspecify.annotations.NullMarked;
