/** Recognizes the store of a cluster, and refuses any other. It never writes to a store. */
@NullMarked
package dev.kaptan.api.engine.storage.identity;

import org.jspecify.annotations.NullMarked;
