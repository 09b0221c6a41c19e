/** The read-only verbs get, list and watch, served from the watch cache. */
@NullMarked
package dev.kaptan.api.engine.rest.read;

import org.jspecify.annotations.NullMarked;
