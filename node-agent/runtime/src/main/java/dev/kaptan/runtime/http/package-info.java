/**
 * An HTTP client for container engines, with one connection per call. It supports docker-java's
 * commands, long-lived streams and upgraded connections with half-close.
 */
@NullMarked
package dev.kaptan.runtime.http;

import org.jspecify.annotations.NullMarked;
