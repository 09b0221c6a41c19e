/** Volumes, claims and what makes them: defaults and rules; it never provisions anything. */
@NullMarked
package dev.kaptan.api.model.builtin.volume;

import org.jspecify.annotations.NullMarked;
