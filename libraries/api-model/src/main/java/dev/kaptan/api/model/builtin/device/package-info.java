/**
 * Defaulting and validation of ResourceClaims for Dynamic Resource Allocation (KEP-4381). This
 * package does not allocate devices.
 */
@NullMarked
package dev.kaptan.api.model.builtin.device;

import org.jspecify.annotations.NullMarked;
