/** Records who wrote what to the store, and renders it as text or HTML. */
@NullMarked
package dev.kaptan.exploration.timeline;

import org.jspecify.annotations.NullMarked;
