/**
 * The shared infrastructure of all controllers: their lifecycle, their context and the limit on
 * concurrent writes. It contains no controller logic.
 */
@NullMarked
package dev.kaptan.controller.loop;

import org.jspecify.annotations.NullMarked;
