/**
 * Server-side apply (KEP-555): tracks field ownership and merges applied configurations into
 * objects. It depends on schemas but not on specific kinds, and stores nothing.
 */
@NullMarked
package dev.kaptan.api.model.apply;

import org.jspecify.annotations.NullMarked;
