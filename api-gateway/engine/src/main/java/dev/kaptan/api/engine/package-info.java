/**
 * The API server as a library: it answers {@link dev.kaptan.api.engine.endpoints.request.ApiRequest}s over a {@link dev.kaptan.api.engine.storage.KeyValueStore}. It never knows Spring, and opens a port for tests alone ({@code loopback}).
 */
@NullMarked
package dev.kaptan.api.engine;

import org.jspecify.annotations.NullMarked;
