/**
 * Traces requests as upstream's API server does, where that is switched on. Only {@link dev.kaptan.gateway.trace.StoreCallRecorder} is loaded otherwise.
 */
@NullMarked
package dev.kaptan.gateway.trace;

import org.jspecify.annotations.NullMarked;
