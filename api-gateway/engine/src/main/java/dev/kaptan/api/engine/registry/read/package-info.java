/** Get, list and watch, answered from the cache; it never writes. */
@NullMarked
package dev.kaptan.api.engine.registry.read;

import org.jspecify.annotations.NullMarked;
