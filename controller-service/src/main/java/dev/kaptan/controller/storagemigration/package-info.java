/**
 * Rewrites stored objects on request, so that they use the current storage version and encryption
 * key.
 */
@NullMarked
package dev.kaptan.controller.storagemigration;

import org.jspecify.annotations.NullMarked;
