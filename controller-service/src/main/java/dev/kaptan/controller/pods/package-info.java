/**
 * Pod state utilities that the controllers share: readiness, deletion order, backoff, selectors and
 * disruption conditions.
 */
@NullMarked
package dev.kaptan.controller.pods;

import org.jspecify.annotations.NullMarked;
