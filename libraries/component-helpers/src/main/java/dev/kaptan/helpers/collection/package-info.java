/** Immutable collections. */
@NullMarked
package dev.kaptan.helpers.collection;

import org.jspecify.annotations.NullMarked;
