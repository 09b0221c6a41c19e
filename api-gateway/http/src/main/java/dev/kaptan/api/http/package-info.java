/**
 * Serves the handler chain over HTTP/1.1, HTTP/2 and WebSocket, with Jetty. This package does not
 * authenticate or interpret requests.
 */
@NullMarked
package dev.kaptan.api.http;

import org.jspecify.annotations.NullMarked;
