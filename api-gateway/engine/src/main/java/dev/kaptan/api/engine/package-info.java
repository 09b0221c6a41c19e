/**
 * The API server as a library: it serves {@link
 * dev.kaptan.api.engine.endpoints.request.ApiRequest}s from a {@link
 * dev.kaptan.api.engine.storage.KeyValueStore}. It does not depend on Spring and opens no port.
 *
 * <p>Each package depends only on those before it: {@code storage}, {@code registry}, {@code
 * webhook}, {@code authentication}, {@code endpoints}, {@code authorization}, {@code admission},
 * {@code rest}, {@code explain}, {@code extension}, {@code bootstrap}, {@code server}.
 */
@NullMarked
package dev.kaptan.api.engine;

import org.jspecify.annotations.NullMarked;
