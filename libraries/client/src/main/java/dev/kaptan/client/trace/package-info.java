/**
 * Traces what services do to Pods, where that is switched on. No class of a tracing library is
 * loaded otherwise.
 */
@NullMarked
package dev.kaptan.client.trace;

import org.jspecify.annotations.NullMarked;
