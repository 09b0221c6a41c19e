/** Records who wrote what to the store, and renders it as text or HTML. */
@NullMarked
package dev.kaptan.observation.timeline;

import org.jspecify.annotations.NullMarked;
