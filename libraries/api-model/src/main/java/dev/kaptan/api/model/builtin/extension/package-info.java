/**
 * What extends the API, as objects: definitions of kinds, extension servers and webhooks. It never
 * serves a kind and never calls anybody.
 */
@NullMarked
package dev.kaptan.api.model.builtin.extension;

import org.jspecify.annotations.NullMarked;
