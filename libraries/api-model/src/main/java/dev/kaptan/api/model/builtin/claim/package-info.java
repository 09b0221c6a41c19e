/**
 * Validation of the spec of a PersistentVolumeClaim or a claim template. This package does no
 * binding or provisioning.
 */
@NullMarked
package dev.kaptan.api.model.builtin.claim;

import org.jspecify.annotations.NullMarked;
