/**
 * Optional tracing of operations on Pods. No tracing library class is loaded while tracing is
 * disabled.
 */
@NullMarked
package dev.kaptan.client.trace;

import org.jspecify.annotations.NullMarked;
