/**
 * Connects with the engine's streaming server: the streams of commands over SPDY/3.1, whose
 * half-close a WebSocket there lacks. It never calls the CRI.
 */
@NullMarked
package dev.kaptan.runtime.cri.stream;

import org.jspecify.annotations.NullMarked;
