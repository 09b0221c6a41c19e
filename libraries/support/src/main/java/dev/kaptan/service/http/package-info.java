/** Protects Jetty servers from slow, silent and disconnected clients. */
@NullMarked
package dev.kaptan.service.http;

import org.jspecify.annotations.NullMarked;
