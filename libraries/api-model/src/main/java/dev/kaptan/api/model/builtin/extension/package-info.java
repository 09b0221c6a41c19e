/**
 * Strategies for the kinds that extend the API: CRDs, APIServices and admission webhooks. This
 * package neither serves kinds nor makes calls.
 */
@NullMarked
package dev.kaptan.api.model.builtin.extension;

import org.jspecify.annotations.NullMarked;
