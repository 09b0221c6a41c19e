/**
 * Encodes responses as JSON, YAML, tables or partial metadata. Their content is decided elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.endpoints.output;

import org.jspecify.annotations.NullMarked;
