/**
 * Pruning, defaulting and validation of custom resource values against structural schemas. This
 * package does not handle whole CRDs.
 */
@NullMarked
package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.NullMarked;
