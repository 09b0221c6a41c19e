/** The Jetty HTTPS server for HTTP/1.1 and HTTP/2. This package does not interpret requests. */
@NullMarked
package dev.kaptan.gateway.server;

import org.jspecify.annotations.NullMarked;
