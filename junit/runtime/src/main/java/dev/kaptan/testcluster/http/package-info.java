/** Serves test clusters over HTTP/1.1 and WebSocket, from one Jetty server per JVM. */
@NullMarked
package dev.kaptan.testcluster.http;

import org.jspecify.annotations.NullMarked;
