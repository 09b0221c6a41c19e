/**
 * Traces requests like upstream's API server if tracing is enabled. Otherwise only {@link
 * dev.kaptan.gateway.trace.StoreCallRecorder} is loaded.
 */
@NullMarked
package dev.kaptan.gateway.trace;

import org.jspecify.annotations.NullMarked;
