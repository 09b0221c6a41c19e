/** Serves the discovery, OpenAPI, version and health documents. Does not access stored objects. */
@NullMarked
package dev.kaptan.api.engine.endpoints.discovery;

import org.jspecify.annotations.NullMarked;
