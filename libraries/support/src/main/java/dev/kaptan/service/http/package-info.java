/** What keeps slow, silent and vanished clients from holding up an HTTP server on Jetty. */
@NullMarked
package dev.kaptan.service.http;

import org.jspecify.annotations.NullMarked;
