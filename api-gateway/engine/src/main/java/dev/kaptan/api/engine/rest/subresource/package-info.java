/**
 * Serves subresources: scale, binding, finalize, tokens and streams. The main resources are served
 * elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.rest.subresource;

import org.jspecify.annotations.NullMarked;
