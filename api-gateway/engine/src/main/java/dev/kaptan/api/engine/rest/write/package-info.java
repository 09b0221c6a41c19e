/**
 * The write path for create, update, patch and delete, from request body to store. Responses never
 * come from the watch cache.
 */
@NullMarked
package dev.kaptan.api.engine.rest.write;

import org.jspecify.annotations.NullMarked;
