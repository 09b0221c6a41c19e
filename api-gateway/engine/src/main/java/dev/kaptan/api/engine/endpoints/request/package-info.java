/** The transport-independent request and response types between the HTTP layer and the engine. */
@NullMarked
package dev.kaptan.api.engine.endpoints.request;

import org.jspecify.annotations.NullMarked;
