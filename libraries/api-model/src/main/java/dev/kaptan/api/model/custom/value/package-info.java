/**
 * Structural schemas of custom kinds and what they do with values: pruning, defaults and checks. It
 * never knows whole definitions.
 */
@NullMarked
package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.NullMarked;
