/**
 * Admission control: the checks that a write must pass in addition to its kind's validation.
 * Plugins never store the object themselves.
 */
@NullMarked
package dev.kaptan.api.engine.admission;

import org.jspecify.annotations.NullMarked;
