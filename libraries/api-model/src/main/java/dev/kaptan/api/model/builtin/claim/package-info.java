/**
 * Validation of PersistentVolumeClaim specs, standalone or embedded. This package does no binding
 * or provisioning.
 */
@NullMarked
package dev.kaptan.api.model.builtin.claim;

import org.jspecify.annotations.NullMarked;
