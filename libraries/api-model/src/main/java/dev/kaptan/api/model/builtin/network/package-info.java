/** Ingresses and network policies: defaults and rules; it never routes or filters anything. */
@NullMarked
package dev.kaptan.api.model.builtin.network;

import org.jspecify.annotations.NullMarked;
