/** Serves the handler chain over HTTP. */
@NullMarked
package dev.kaptan.api.http;

import org.jspecify.annotations.NullMarked;
