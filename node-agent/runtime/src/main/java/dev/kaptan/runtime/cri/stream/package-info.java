/**
 * Connects to the engine's streaming server. It uses SPDY/3.1, because the server's WebSocket
 * protocol lacks half-close. It never calls the CRI.
 */
@NullMarked
package dev.kaptan.runtime.cri.stream;

import org.jspecify.annotations.NullMarked;
