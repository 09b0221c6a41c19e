/**
 * Applies the mutations of webhooks and policies to an object, and tracks which of them must be
 * reinvoked. The mutations themselves are computed elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.admission.mutation;

import org.jspecify.annotations.NullMarked;
