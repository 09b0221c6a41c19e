/**
 * One request and its response, independent of the transport: parsing, limits and encoding. This
 * package does not interpret API objects.
 */
@NullMarked
package dev.kaptan.api.engine.server.exchange;

import org.jspecify.annotations.NullMarked;
