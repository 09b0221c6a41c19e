/**
 * Defaulting and validation of PersistentVolumes, their claims and other storage kinds. This
 * package does no provisioning.
 */
@NullMarked
package dev.kaptan.api.model.builtin.volume;

import org.jspecify.annotations.NullMarked;
