/**
 * An HTTP client for the engine, with one connection per call: docker-java's commands, long-lived
 * streams and upgraded connections with half-close. Independent of what the calls mean.
 */
@NullMarked
package dev.kaptan.runtime.http;

import org.jspecify.annotations.NullMarked;
