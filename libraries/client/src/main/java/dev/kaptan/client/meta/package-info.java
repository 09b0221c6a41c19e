/**
 * Utilities for object metadata: owners, selectors, conditions and timestamps. They perform no I/O.
 */
@NullMarked
package dev.kaptan.client.meta;

import org.jspecify.annotations.NullMarked;
