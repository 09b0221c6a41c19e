/**
 * The watch cache: the latest state of one resource and its recent events, from which lists and
 * watches are served. It is read-only, and knows only the labels and selectable fields of objects.
 */
@NullMarked
package dev.kaptan.api.engine.storage.cache;

import org.jspecify.annotations.NullMarked;
