/**
 * Validation and conversion of core and {@code events.k8s.io} Events. This package does not record
 * events.
 */
@NullMarked
package dev.kaptan.api.model.builtin.event;

import org.jspecify.annotations.NullMarked;
