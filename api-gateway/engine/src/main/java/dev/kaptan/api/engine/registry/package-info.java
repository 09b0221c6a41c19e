/**
 * Storage access for kinds: reads and compare-and-set writes. What to write is decided elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.registry;

import org.jspecify.annotations.NullMarked;
