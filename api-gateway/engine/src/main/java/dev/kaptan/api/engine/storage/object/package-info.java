/** Kind-independent utilities for the stored and wire JSON of objects. */
@NullMarked
package dev.kaptan.api.engine.storage.object;

import org.jspecify.annotations.NullMarked;
