/** Sends traces to a collector; it never decides what is traced. */
@NullMarked
package dev.kaptan.service.trace;

import org.jspecify.annotations.NullMarked;
